package io.locker.server.groups;

import io.locker.internal.credentials.PasswordFile;
import io.locker.internal.text.UserFile;
import io.locker.internal.tls.Pem;
import io.locker.internal.tls.TlsContexts;
import io.locker.server.tls.ListenRules;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.AuthenticationException;
import javax.naming.Context;
import javax.naming.InvalidNameException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.InitialLdapContext;
import javax.naming.ldap.LdapContext;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.StartTlsRequest;
import javax.naming.ldap.StartTlsResponse;
import javax.net.ssl.SSLSocketFactory;

/**
 * The groups of RFC 2307 in an LDAP directory: entries of the class {@code posixGroup}, with their {@code memberUid}.
 * It follows no referrals, and reads its files anew for each look-up.
 *
 * <p>JNDI accepts a socket factory object only for StartTLS, so {@code ldaps://} cannot have authorities of its own.
 *
 * @param ldaps whether the connection begins with TLS, using Java's default trust store
 * @param startTlsCa the authorities to trust after StartTLS; empty for no StartTLS
 * @param base the entry below which the groups are
 * @param login the bind credentials; empty for anonymous
 */
record LdapGroupDirectory(
        HostPort server, boolean ldaps, Optional<Path> startTlsCa, LdapName base, Optional<Login> login)
        implements UserGroupDirectory {
    private static final System.Logger LOG = System.getLogger(LdapGroupDirectory.class.getName());
    private static final Pattern FORM = Pattern.compile("//([^/,]+)/(.+)");
    private static final String EXAMPLE = "ldaps://host/ou=groups,dc=example,dc=org";
    private static final String MEMBER = "memberUid";

    /** The credentials of a simple bind. */
    record Login(String dn, Path passwordFile) {

        PasswordFile read() throws IOException {
            PasswordFile file;
            try {
                file = PasswordFile.read(passwordFile);
            } catch (IOException e) {
                throw new IOException(e.getMessage() + " file=" + passwordFile, e);
            }
            if (file.password().isEmpty()) {
                throw new IOException(
                        "The password must not be empty, because LDAP would bind anonymously. file=" + passwordFile);
            }
            return file;
        }
    }

    static LdapGroupDirectory of(BackendUri uri) {
        Matcher form = FORM.matcher(uri.rest());
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "An LDAP address must name one server and a base, as in " + EXAMPLE + ". address=" + uri);
        }
        boolean ldaps = uri.scheme().equals("ldaps");
        if (ldaps && uri.file("ca").isPresent()) {
            throw new IllegalArgumentException("The parameter 'ca' turns on StartTLS, so it requires ldap://.");
        }
        Optional<String> dn = Optional.ofNullable(uri.parameters().get("bindDn"));
        Optional<Path> passwordFile = uri.file("passwordFile");
        if (dn.isPresent() != passwordFile.isPresent()) {
            throw new IllegalArgumentException("The parameters bindDn and passwordFile must be set together.");
        }
        return new LdapGroupDirectory(
                uri.hosts(form.group(1), ldaps ? 636 : 389, EXAMPLE).get(0),
                ldaps,
                uri.file("ca"),
                distinguishedName(BackendUri.decode(form.group(2))),
                dn.map(name -> new Login(name, passwordFile.orElseThrow())));
    }

    private static LdapName distinguishedName(String text) {
        try {
            return new LdapName(text);
        } catch (InvalidNameException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("The base is not a distinguished name. base=" + text, e);
        }
    }

    @Override
    public boolean isProtected() {
        return ldaps || startTlsCa.isPresent() || ListenRules.isLoopback(server.host());
    }

    @Override
    public Map<String, Set<String>> members(Set<String> groups) throws IOException {
        try {
            LdapContext context = connect();
            try {
                secure(context);
                Map<String, Set<String>> members = new HashMap<>();
                for (String group : groups) {
                    search(context, group).ifPresent(users -> members.put(group, users));
                }
                return members;
            } finally {
                close(context);
            }
        } catch (AuthenticationException e) {
            throw new IOException(e + (login.isPresent() ? login.get().read().hint() : ""), e);
        } catch (NamingException | GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private LdapContext connect() throws NamingException {
        Properties settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory");
        settings.setProperty(Context.PROVIDER_URL, (ldaps ? "ldaps://" : "ldap://") + server);
        settings.setProperty(Context.REFERRAL, "ignore");
        settings.setProperty("com.sun.jndi.ldap.connect.timeout", Long.toString(TIMEOUT.toMillis()));
        settings.setProperty("com.sun.jndi.ldap.read.timeout", Long.toString(TIMEOUT.toMillis()));
        return new InitialLdapContext(settings, null);
    }

    /** Starts TLS, and only then gives JNDI the password, with which it binds before the next search. */
    private void secure(LdapContext context) throws NamingException, IOException, GeneralSecurityException {
        if (startTlsCa.isPresent()) {
            startTls(context, trusting(startTlsCa.get()));
        }
        if (login.isPresent()) {
            context.addToEnvironment(Context.SECURITY_AUTHENTICATION, "simple");
            context.addToEnvironment(Context.SECURITY_PRINCIPAL, login.get().dn());
            context.addToEnvironment(
                    Context.SECURITY_CREDENTIALS, login.get().read().password());
        }
    }

    /**
     * JNDI has no timeout for the handshake, so a timer closes the context. Nothing may use it after that: JNDI would
     * connect again, without TLS.
     */
    private static void startTls(LdapContext context, SSLSocketFactory sockets) throws NamingException, IOException {
        StartTlsResponse tls = (StartTlsResponse) context.extendedOperation(new StartTlsRequest());
        CompletableFuture<Boolean> timedOut =
                new CompletableFuture<Boolean>().completeOnTimeout(true, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture<?> _ = timedOut.thenRunAsync(() -> close(context));
        tls.negotiate(sockets);
        if (!timedOut.cancel(false)) {
            throw new IOException("The TLS handshake did not finish in time.");
        }
    }

    private static SSLSocketFactory trusting(Path authorities) throws IOException, GeneralSecurityException {
        try {
            return TlsContexts.create(null, TlsContexts.trustManagers(Pem.certificates(UserFile.bytes(authorities))))
                    .getSocketFactory();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " file=" + authorities, e);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(e.getMessage() + " file=" + authorities, e);
        }
    }

    /**
     * Treats an ambiguous group name as missing. Otherwise anyone who may create a group could join any other group.
     */
    @SuppressWarnings("BanJNDI") // The search returns attributes and no objects, so nothing is deserialized.
    private Optional<Set<String>> search(LdapContext context, String group) throws NamingException {
        SearchControls controls = new SearchControls();
        controls.setSearchScope(SearchControls.SUBTREE_SCOPE);
        controls.setReturningAttributes(new String[] {MEMBER});
        NamingEnumeration<SearchResult> found =
                context.search(base, "(&(objectClass=posixGroup)(cn={0}))", new Object[] {group}, controls);
        try {
            if (!found.hasMore()) {
                return Optional.empty();
            }
            Attribute listed = found.next().getAttributes().get(MEMBER);
            Set<String> users = new HashSet<>();
            for (int i = 0; listed != null && i < listed.size(); i++) {
                users.add(String.valueOf(listed.get(i)));
            }
            return found.hasMore() ? Optional.empty() : Optional.of(users);
        } finally {
            found.close();
        }
    }

    private static void close(LdapContext context) {
        try {
            context.close();
        } catch (NamingException e) {
            LOG.log(Level.DEBUG, "An LDAP connection did not close cleanly.", e);
        }
    }
}

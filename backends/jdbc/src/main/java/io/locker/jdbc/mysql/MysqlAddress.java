package io.locker.jdbc.mysql;

import io.locker.api.LockException;
import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.tls.TlsOptions;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A {@code mysql:} or {@code mariadb:} address, in the spellings of Locker, both drivers and hosting services. */
final class MysqlAddress {
    private static final String EXAMPLE = "mysql://user:password@host/database";
    private static final String SSL_MODE = "sslMode";
    private static final String CREATE_DATABASE = "createDatabaseIfNotExist";
    private static final String DISABLED = "disable";
    private static final String PREFERRED = "preferred";
    private static final String VERIFY_FULL = "verify-full";

    private static final Set<String> OURS = Set.of(
            "prefix",
            "lookAgain",
            "connections",
            FailoverPause.PARAMETER,
            StoreKind.PARAMETER,
            "user",
            "password",
            PasswordSource.PARAMETER,
            SSL_MODE,
            "ca",
            "cert",
            "key");

    /** Passed on unchanged. The driver's other parameters could repeat requests or send them to replicas. */
    private static final Set<String> DRIVER = Set.of(
            "allowPublicKeyRetrieval",
            CREATE_DATABASE,
            "serverRsaPublicKeyFile",
            "restrictedAuth",
            "servicePrincipalName",
            "enabledSslProtocolSuites",
            "enabledSslCipherSuites",
            "trustStore",
            "trustStorePassword",
            "trustStoreType",
            "keyStore",
            "keyStorePassword",
            "keyStoreType",
            "keyPassword");

    /** Other names of parameters, in lower case and without separators. */
    private static final Map<String, String> ALIASES = Map.of(
            "sslmode", SSL_MODE,
            "ssl", SSL_MODE,
            "tls", SSL_MODE,
            "sslaccept", SSL_MODE,
            "sslca", "ca",
            "serversslcert", "ca",
            "sslcert", "cert",
            "sslkey", "key",
            "enabledtlsprotocols", "enabledSslProtocolSuites",
            "tlsversions", "enabledSslProtocolSuites");

    /** The older switches of the drivers, which {@code sslMode} overrides. */
    private static final Set<String> SWITCHES =
            Set.of("usessl", "requiressl", "verifyservercertificate", "trustservercertificate");

    /**
     * Tuning for other clients, in lower case and without separators. None of it selects a server or a database,
     * protects a connection, or repeats a request.
     */
    private static final Set<String> IGNORED = Set.of("""
            allowloadlocalinfile allowlocalinfile allowmultiqueries alwayssendsetisolation autocommit autoreconnect
            autoreconnectforpools blanktablenamemeta cachecallablestmts cachecodecs cachedefaulttimezone cacheprepstmts
            cacheresultsetmetadata cacheserverconfiguration callablestmtcachesize characterencoding charactersetresults
            charset collation connectionattributes connectioncollation connectionlimit connectiontimezone
            connecttimeout continuebatchonerror databaseterm defaultfetchsize disablemariadbdriver disablepipeline
            donttrackopenresources dumpqueriesonexception elidesetautocommits enablequerytimeouts failoverreadonly
            forceconnectiontimezonetosession gatherperfmetrics includeinnodbstatusindeadlockexceptions
            includethreaddumpindeadlockexceptions initialtimeout interactiveclient interpolateparams
            jdbccomplianttruncation loc logger logslowqueries maintaintimestats maxallowedpacket maxidletime
            maxpoolsize maxquerysizetolog maxreconnects metadatacachesize minpoolsize multistatements
            nettimeoutforstreamingresults noaccesstoprocedurebodies nullcatalogmeanscurrent nulldatabasemeanscurrent
            nullnamepatternmatchesall opentelemetry parsetime permitmysqlscheme pinglobaltxtophysicalconnection pool
            poolname pooltimeout poolvalidmindelay prepstmtcachesize prepstmtcachesqllimit preserveinstants profilesql
            readtimeout reconnect registerjmxpool retriesalldown rewritebatchedstatements sendfractionalseconds
            servertimezone sessionvariables slowquerythresholdmillis sockettimeout tcpabortiveclose tcpkeepalive
            tcpkeepcount tcpkeepidle tcpkeepinterval tcpnodelay tcprcvbuf tcpsndbuf timeout timezone tinyintisbit
            transactionisolation transformedbitisboolean useaffectedrows usebulkstmts usebulkstmtsforinserts
            usecatalogterm usecompression useconfigs usecursorfetch useinformationschema
            usejdbccomplianttimezoneshift uselegacydatetimecode uselocalsessionstate uselocaltransactionstate
            usemysqlmetadata useoldaliasmetadatabehavior usereadaheadinput useresetconnection useserverprepstmts
            usetimezone useunbufferedinput useunicode writetimeout yearisdatetype zerodatetimebehavior
            """.strip().split("\\s+", 0));

    private final BackendUri uri;
    private final List<String> hosts;
    private final MysqlOptions options;
    private final String sslMode;
    private final @Nullable TlsOptions tls;
    private final @Nullable PasswordSource password;
    private final Map<String, String> settings = new HashMap<>();

    /** Parses an address. No error message shows its password. */
    MysqlAddress(BackendUri given, @Nullable PasswordSource password) {
        this.password = password;
        uri = withUsualNames(given);
        options = readOptions();
        Authority authority = Authority.of(uri, EXAMPLE);
        hosts = authority.hosts(3306).stream().map(HostPort::toString).toList();
        if (authority.pathName().isEmpty()) {
            throw new IllegalArgumentException(
                    "The address must name a database, as in " + EXAMPLE + ". address=" + uri);
        }
        boolean hasFiles = TlsOptions.PARAMETERS.stream().anyMatch(uri.parameters()::containsKey);
        sslMode = readSslMode(hasFiles);
        tls = TlsOptions.of(uri, hasFiles, uri.scheme());
        Credentials credentials = authority.credentials().orElse(Credentials.NONE);
        settings.put("user", credentials.user().isEmpty() ? System.getProperty("user.name") : credentials.user());
        if (credentials.password() != null) {
            settings.put("password", credentials.password());
        }
        uri.parameters().forEach((name, value) -> {
            if (DRIVER.contains(name) || name.equals("user") || name.equals("password")) {
                settings.put(name, value);
            }
        });
        settings.put("database", authority.pathName());
        settings.put(SSL_MODE, isTlsOptional() ? "trust" : sslMode);
        settings.put("allowLocalInfile", "false");
        settings.put("connectionAttributes", "program_name:locker");
    }

    private static BackendUri withUsualNames(BackendUri given) {
        Set<String> known = new HashSet<>(OURS);
        known.addAll(DRIVER);
        Map<String, String> parameters = new LinkedHashMap<>();
        given.parameters().forEach((name, value) -> {
            String plain = plain(name);
            String usual = SWITCHES.contains(plain) ? plain : ALIASES.getOrDefault(plain, name);
            if (IGNORED.contains(plain)) {
                return;
            }
            if (!known.contains(usual) && !SWITCHES.contains(usual)) {
                throw new IllegalArgumentException("The address has a parameter that this backend does not support. "
                        + given.describeUnknown(name, known));
            }
            if (parameters.put(usual, value) != null) {
                throw new IllegalArgumentException(
                        "The address sets one parameter under two names. parameter=" + usual + " address=" + given);
            }
        });
        return new BackendUri(given.scheme(), given.rest(), parameters);
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    private MysqlOptions readOptions() {
        MysqlOptions defaults = MysqlOptions.defaults();
        return new MysqlOptions(
                uri.parameters().getOrDefault("prefix", defaults.prefix()),
                uri.duration("lookAgain", TimeUnit.MILLISECONDS, Duration.ofMillis(1), Duration.ofHours(3))
                        .orElse(defaults.lookAgain()),
                SqlTarget.parseConnections(uri, "connections"),
                FailoverPause.limitOf(uri, FailoverPause.PARAMETER).orElse(null));
    }

    /** Returns the driver's name of the mode, or {@link #PREFERRED}, which the driver lacks. */
    private String readSslMode(boolean hasFiles) {
        String mode = switch (plain(uri.parameters().getOrDefault(SSL_MODE, modeOfSwitches(hasFiles)))) {
            case "disabled", "disable", "false" -> DISABLED;
            case "preferred", "prefer" -> PREFERRED;
            case "required", "require", "trust", "skipverify", "acceptinvalidcerts", "rejectunauthorizedfalse" ->
                uri.parameters().containsKey("ca") ? "verify-ca" : "trust";
            case "verifyca" -> "verify-ca";
            case "verifyidentity", "verifyfull", "true", "strict", "rejectunauthorizedtrue" -> VERIFY_FULL;
            default ->
                throw new IllegalArgumentException("The parameter 'sslMode' must be DISABLED, PREFERRED, REQUIRED,"
                        + " VERIFY_CA or VERIFY_IDENTITY. address=" + uri);
        };
        if (hasFiles && (mode.equals(DISABLED) || mode.equals(PREFERRED))) {
            throw new IllegalArgumentException(
                    "The parameter 'sslMode' must be REQUIRED or stronger if ca, cert or key is set. address=" + uri);
        }
        return mode;
    }

    /** With {@code useSSL=true} alone, MariaDB's driver verifies the server and MySQL's does not. */
    private String modeOfSwitches(boolean hasFiles) {
        if (isSwitch("usessl", false)) {
            return "disabled";
        }
        if (isSwitch("verifyservercertificate", true)) {
            return "verify-ca";
        }
        if (isSwitch("usessl", true) || isSwitch("requiressl", true)) {
            return uri.scheme().equals("mariadb") && !isSwitch("trustservercertificate", true)
                    ? VERIFY_FULL
                    : "required";
        }
        return hasFiles || uri.parameters().containsKey("trustStore") ? VERIFY_FULL : PREFERRED;
    }

    private boolean isSwitch(String name, boolean expected) {
        String value = uri.parameters().get(name);
        if (value != null && !value.matches("(?i)true|false")) {
            throw new IllegalArgumentException(
                    "The parameter must be true or false. parameter=" + name + " address=" + uri);
        }
        return Boolean.toString(expected).equalsIgnoreCase(value);
    }

    MysqlAddress withoutCreatingDatabase() {
        Map<String, String> parameters = new LinkedHashMap<>(uri.parameters());
        parameters.remove(CREATE_DATABASE);
        return new MysqlAddress(new BackendUri(uri.scheme(), uri.rest(), parameters), password);
    }

    /** Returns whether an error is about a missing database that the driver would create for this address. */
    boolean wouldCreateDatabase(LockException e) {
        return MysqlErrors.code(e) == MysqlErrors.NO_SUCH_DATABASE
                && settings.getOrDefault(CREATE_DATABASE, "false").matches("(?i)true|1|");
    }

    List<String> hosts() {
        return hosts;
    }

    MysqlOptions options() {
        return options;
    }

    /** Returns whether the client may connect without TLS to a server that offers none. */
    boolean isTlsOptional() {
        return sslMode.equals(PREFERRED);
    }

    boolean enforcesTls() {
        return !isTlsOptional() && !sslMode.equals(DISABLED);
    }

    @Nullable
    PasswordSource passwordSource() {
        return password;
    }

    /** Returns the driver's settings for one connection, with the current password and certificates. */
    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(settings);
        if (password != null) {
            properties.setProperty("password", password.read());
        }
        if (tls != null) {
            properties.setProperty("tlsSocketType", PemTls.NAME);
            properties.putAll(Map.of(PemTls.NAME, tls.load()));
        }
        return properties;
    }
}

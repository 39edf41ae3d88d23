package io.locker.spring.boot;

import io.locker.internal.tls.UnenforcedTls;
import io.locker.jdbc.choice.StoreKind;
import io.locker.spi.BackendUri;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import java.io.File;
import java.io.FileNotFoundException;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ResourceUtils;
import org.springframework.util.StringUtils;

/**
 * Translates the options of the R2DBC drivers for PostgreSQL, MySQL and MariaDB into an address. An option that selects
 * the server, logs in or protects the connection is translated or refused. The others only tune the application's
 * connections, and are ignored.
 */
final class R2dbcAddress {
    /** Drivers that pass their connections on to the next one in the URL. */
    private static final Set<String> WRAPPERS = Set.of("pool", "proxy");

    private static final List<String> UNTRANSLATABLE = List.of(
            "socket",
            "unixSocket",
            "passwordPublisher",
            "pamOtherPwd",
            "sslContextBuilderCustomizer",
            "sslHostnameVerifier",
            "sslPassword",
            "sslKeyPassword",
            "clientSslPassword");

    private static final List<String> TLS_OPTIONS = List.of(
            "ssl", "sslRootCert", "sslCa", "serverSslCert", "sslCert", "sslKey", "clientSslCert", "clientSslKey");

    private final ConnectionFactoryOptions options;
    private final @Nullable ClassLoader loader;
    private final String driver;
    private final Map<String, String> parameters = new LinkedHashMap<>();

    R2dbcAddress(ConnectionFactoryOptions options, @Nullable ClassLoader loader) {
        this.options = options;
        this.loader = loader;
        driver = Stream.of((text("driver").orElse("") + ":" + text("protocol").orElse("")).split(":", -1))
                .filter(each -> !WRAPPERS.contains(each))
                .findFirst()
                .orElse("")
                .replaceFirst("^postgres$", "postgresql");
    }

    /** Returns the address, with the namespace and the options of {@code locker.*}. No message shows a password. */
    BackendUri toUri(LockerProperties properties) {
        if (!Set.of("postgresql", "mysql", "mariadb").contains(driver)) {
            throw new IllegalStateException("locker.use=r2dbc supports PostgreSQL, MySQL and MariaDB; for another"
                    + " database, set locker.at to its JDBC address. driver=" + driver);
        }
        for (String name : UNTRANSLATABLE) {
            if (value(name) != null) {
                throw untranslatable(name, "JDBC has nothing like it.");
            }
        }
        translateTls();
        if (isPostgres()) {
            translatePostgres();
        } else {
            translateMysql();
        }
        if (properties.namespace() != null) {
            parameters.put(isPostgres() ? "schema" : "prefix", properties.namespace());
        }
        parameters.putAll(
                properties.backendOptions("connections", "listen", "lookAgain", "maxGrantPause", StoreKind.PARAMETER));
        String query = parameters.entrySet().stream()
                .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
                .collect(Collectors.joining("&"));
        BackendUri uri = BackendUri.parse(driver + "://" + login() + hosts() + "/"
                + encode(text("database").orElse("")) + (query.isEmpty() ? "" : "?" + query));
        if (UnenforcedTls.allowsPlainText(sslMode())) {
            UnenforcedTls.check(uri, tlsOptions(), "an sslMode that requires TLS");
        }
        return uri;
    }

    /** Returns the options that an address without TLS leaves out, so that its backend cannot warn of them. */
    private Map<String, Object> tlsOptions() {
        Map<String, Object> given = new LinkedHashMap<>();
        TLS_OPTIONS.forEach(name -> given.computeIfAbsent(name, this::value));
        return given;
    }

    private boolean isPostgres() {
        return driver.equals("postgresql");
    }

    private String login() {
        String password = text("password").map(given -> ":" + encode(given)).orElse("");
        return text("user").map(user -> encode(user) + password + "@").orElse("");
    }

    /** With a protocol for failover, the host is a list whose entries have their own ports. */
    private String hosts() {
        String host = text("host").orElseThrow(() -> untranslatable("host", "It is not set."));
        String port = text("port").map(given -> ":" + given).orElse("");
        return Stream.of(host.split(",", -1))
                .map(each -> each.matches("[^\\[]*:.*:.*") ? "[" + each + "]" : each)
                .map(each -> each.matches(".*:[0-9]+") ? each : each + port)
                .collect(Collectors.joining(","));
    }

    private void translatePostgres() {
        first("channelBinding", "channel_binding").ifPresent(name -> parameters.put("channelBinding", word(name)));
        first("sslNegotiation", "sslnegotiation").ifPresent(name -> {
            if (!Set.of("postgres", "direct").contains(word(name))) {
                throw untranslatable(name, "JDBC has no such value.");
            }
            parameters.put("sslNegotiation", word(name));
        });
        // These may set the role, or tell a proxy which database is meant.
        Stream<String> startup = value("options") instanceof Map<?, ?> map
                ? map.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
                : text("options").stream().flatMap(all -> Stream.of(all.split(";", 0)));
        String flags = startup.map(each -> "-c " + each.replaceAll("[\\\\ ]", "\\\\$0"))
                .collect(Collectors.joining(" "));
        if (!flags.isEmpty()) {
            parameters.put("options", flags);
        }
    }

    private void translateMysql() {
        for (String name : List.of("allowPublicKeyRetrieval", "createDatabaseIfNotExist", "restrictedAuth")) {
            text(name).ifPresent(given -> parameters.put(name, given));
        }
        first("cachingRsaPublicKey", "rsaPublicKey")
                .ifPresent(name -> parameters.put("serverRsaPublicKeyFile", file(name)));
        first("tlsVersion", "tlsProtocol")
                .flatMap(this::text)
                .ifPresent(versions -> parameters.put("enabledSslProtocolSuites", versions));
    }

    private void translateTls() {
        String mode = sslMode();
        parameters.put(isPostgres() ? "sslmode" : "sslMode", mode);
        if (mode.equals("disable")) {
            return;
        }
        first("sslCert", "clientSslCert").ifPresent(name -> parameters.put("cert", file(name)));
        first("sslKey", "clientSslKey").ifPresent(name -> parameters.put("key", file(name)));
        // Locker presents a certificate only to a server that it has verified.
        if (mode.startsWith("verify") || parameters.containsKey("key")) {
            first("sslRootCert", "sslCa", "serverSslCert").ifPresent(name -> parameters.put("ca", file(name)));
        }
        // Without a file, R2DBC trusts what Java trusts, whereas pgjdbc would look into the home directory.
        if (isPostgres()
                && mode.startsWith("verify")
                && !parameters.containsKey("ca")
                && !parameters.containsKey("key")) {
            parameters.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
        }
    }

    /** Returns the mode in PostgreSQL's words, which the address of MySQL accepts too. */
    private String sslMode() {
        String name = first("sslMode", "sslmode").orElse(null);
        if (name == null) {
            return defaultSslMode();
        }
        return switch (word(name)) {
            case "disable", "disabled", "false", "0" -> "disable";
            case "allow", "prefer", "preferred" -> "prefer";
            case "require", "required", "trust", "enabletrust" -> "require";
            case "verifyca", "enablewithouthostnameverification" -> "verify-ca";
            case "verifyfull", "verifyidentity", "enable", "true", "1" -> "verify-full";
            default -> throw untranslatable(name, "JDBC has no such value.");
        };
    }

    /** The scheme {@code r2dbcs:} sets the option {@code ssl}. Only MySQL's driver tries TLS unasked. */
    private String defaultSslMode() {
        Optional<Boolean> ssl = text("ssl").map(Boolean::parseBoolean);
        if (!driver.equals("mysql")) {
            return ssl.orElse(false) ? "verify-full" : "disable";
        }
        return ssl.map(on -> on ? "require" : "disable").orElse(value("sslCa") == null ? "prefer" : "verify-ca");
    }

    /** The drivers also read certificates from the class path, which has files unless the application is a jar. */
    private String file(String name) {
        String path = text(name).orElseThrow();
        if (new File(path).isFile()) {
            return new File(path).getAbsolutePath();
        }
        URL resource = loader == null ? null : loader.getResource(path.replaceFirst("^classpath:/?", ""));
        try {
            if (resource != null) {
                return ResourceUtils.getFile(resource).getAbsolutePath();
            }
        } catch (FileNotFoundException insideJar) {
            // Refused below, like a certificate that the option contains itself.
        }
        throw untranslatable(name, "It must name a file outside any jar.");
    }

    private @Nullable Object value(String name) {
        return options.getValue(Option.valueOf(name));
    }

    private Optional<String> first(String... names) {
        return Stream.of(names).filter(name -> text(name).isPresent()).findFirst();
    }

    private Optional<String> text(String name) {
        Object value = value(name);
        if (value instanceof String[] several) {
            return Optional.of(String.join(",", several));
        }
        if (value == null
                || value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Enum<?>) {
            return Optional.ofNullable(value).map(Object::toString).filter(StringUtils::hasLength);
        }
        throw untranslatable(name, "It is computed by the program.");
    }

    /** Returns a value without case and separators, because it may be text or a constant of an enum. */
    private String word(String name) {
        return text(name).orElseThrow().toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static IllegalStateException untranslatable(String option, String why) {
        return new IllegalStateException("locker.use=r2dbc cannot translate an R2DBC option; set locker.at to the"
                + " database's address instead. option=" + option + " why=" + why);
    }
}

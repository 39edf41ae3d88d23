package io.locker.redis.address;

import io.locker.spi.BackendUri;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates the address parameters of other Redis clients, which consoles and frameworks append, into Locker's. */
final class ForeignParameters {
    private static final Map<String, String> ALIASES = Map.of(
            "ssl_ca_certs", "ca",
            "ssl_certfile", "cert",
            "ssl_keyfile", "key",
            "database", "db",
            "tls", "ssl",
            "user", "username");

    private static final Set<String> TRANSLATED = Set.of("ssl", "ssl_cert_reqs", "db", "username", "password");

    /** Tuning for other clients. None of them selects a database or protects a connection. */
    private static final Set<String> IGNORED =
            Set.of("abortConnect", "clientName", "decode_responses", "family", "health_check_interval", "protocol");

    private final BackendUri uri;
    private final Map<String, String> parameters = new LinkedHashMap<>();

    private ForeignParameters(BackendUri uri) {
        this.uri = uri;
        uri.parameters().forEach((name, value) -> {
            String ours = ALIASES.getOrDefault(name, name);
            if (!IGNORED.contains(name) && parameters.put(ours, value) != null) {
                throw conflict(ours);
            }
        });
    }

    /** Returns an equivalent address that has only the given parameters, and refuses unknown ones. */
    static BackendUri translate(BackendUri uri, Set<String> ours) {
        for (String name : uri.parameters().keySet()) {
            if (!ours.contains(name)
                    && !ALIASES.containsKey(name)
                    && !TRANSLATED.contains(name)
                    && !IGNORED.contains(name)) {
                throw new IllegalArgumentException("The address has a parameter that this backend does not support. "
                        + uri.describeUnknown(name, ours));
            }
        }
        ForeignParameters translation = new ForeignParameters(uri);
        translation.checkVerification();
        String scheme = translation.scheme();
        String rest = translation.withDatabase(translation.withLogin(uri.rest()));
        return new BackendUri(scheme, rest, translation.parameters);
    }

    private void checkVerification() {
        String demand = parameters.remove("ssl_cert_reqs");
        if (demand != null && !demand.matches("(?i)(cert_)?required")) {
            throw new IllegalArgumentException("Locker always verifies the server's certificate; remove ssl_cert_reqs,"
                    + " and set ca if Java does not trust the issuer. address=" + uri);
        }
    }

    private String scheme() {
        String ssl = parameters.remove("ssl");
        boolean secure = uri.scheme().matches("(redis|valkey)s.*");
        if (ssl == null || ssl.equalsIgnoreCase(Boolean.toString(secure))) {
            return uri.scheme();
        }
        if (!ssl.equalsIgnoreCase("true")) {
            throw new IllegalArgumentException(
                    "The parameter 'ssl' must be true or false, and must not be false if the scheme uses TLS. address="
                            + uri);
        }
        return uri.scheme().replaceFirst("redis|valkey", "$0s");
    }

    private String withLogin(String rest) {
        String user = parameters.remove("username");
        String password = parameters.remove("password");
        if ((user == null && password == null) || !rest.startsWith("//")) {
            return rest;
        }
        if (rest.contains("@")) {
            throw conflict(user == null ? "password" : "username");
        }
        return "//" + encode(user) + ":" + encode(password) + "@" + rest.substring(2);
    }

    private static String encode(@Nullable String text) {
        return text == null
                ? ""
                : URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private String withDatabase(String rest) {
        String database = parameters.remove("db");
        if (database == null || !rest.startsWith("//")) {
            return rest;
        }
        if (!database.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException("The parameter 'db' must be a database number. address=" + uri);
        }
        int hostsStart = Math.max(2, rest.lastIndexOf('@') + 1);
        String place = rest.substring(hostsStart);
        if (!place.matches("[^/#]*(/|/" + database + ")?(#.*)?")) {
            throw conflict("db");
        }
        return rest.substring(0, hostsStart) + place.replaceFirst("^([^/#]*)[^#]*", "$1/" + database);
    }

    private IllegalArgumentException conflict(String setting) {
        return new IllegalArgumentException(
                "The address specifies the same setting twice; remove one occurrence. setting=" + setting + " address="
                        + uri);
    }
}

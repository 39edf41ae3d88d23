package io.locker.mongodb;

import io.locker.spi.BackendUri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of an address's parameters. The driver only logs an unknown name, but a misspelt {@code collection} would
 * select other locks, and a misspelt {@code tls} would expose the login.
 */
final class MongoParameters {
    private static final List<String> OWN =
            names("collection passwordFile ca cert key tlsCAFile tlsCertificateKeyFile");

    /** The options that the driver interprets. */
    private static final List<String> FORWARDED = names("""
            appName authMechanism authMechanismProperties authSource compressors directConnection gssapiServiceName
            heartbeatFrequencyMS loadBalanced localThresholdMS maxLifeTimeMS proxyHost proxyPassword proxyPort
            proxyUsername replicaSet serverMonitoringMode srvAllowedHostsSuffix srvMaxHosts srvServiceName ssl
            sslInvalidHostNameAllowed tls tlsAllowInvalidHostnames tlsInsecure zlibCompressionLevel""");

    /** Concerns, retries, pools and timeouts, which Locker chooses itself; then what only other drivers interpret. */
    private static final List<String> IGNORED = names("""
            connectTimeoutMS enableOverloadRetargeting j journal maxAdaptiveRetries maxConnecting maxIdleTimeMS
            maxPoolSize maxStalenessSeconds minPoolSize readConcernLevel readPreference readPreferenceTags retryReads
            retryWrites safe serverSelectionTimeoutMS socketTimeoutMS timeoutMS uuidRepresentation w waitQueueTimeoutMS
            wtimeout wtimeoutMS
            fsync serverSelectionTryOnce slaveOk socketCheckIntervalMS streamType tlsAllowInvalidCertificates
            tlsDisableCertificateRevocationCheck tlsDisableOCSPEndpointCheck waitQueueMultiple""");

    private static final Set<String> KNOWN =
            Stream.of(OWN, FORWARDED, IGNORED).flatMap(List::stream).collect(Collectors.toSet());

    private static final Map<String, List<String>> TLS_FILES =
            Map.of("tlsCAFile", List.of("ca"), "tlsCertificateKeyFile", List.of("cert", "key"));

    /** The driver also takes a semicolon for a separator. */
    private static final Pattern NEXT_OPTION = Pattern.compile(
            "(?i);(?=(" + String.join("|", FORWARDED) + "|" + String.join("|", IGNORED) + "|3t\\.[\\w.]+)=)");

    private MongoParameters() {}

    private static List<String> names(String text) {
        return List.of(text.split("\\s", -1));
    }

    /** Returns the address with the usual spelling of each name, and refuses an unknown one. */
    static BackendUri normalize(BackendUri uri) {
        Map<String, String> parameters = new LinkedHashMap<>();
        uri.parameters()
                .forEach((given, value) -> NEXT_OPTION
                        .splitAsStream(given + "=" + value)
                        .forEach(option -> {
                            String[] parts = option.split("=", 2);
                            String name = KNOWN.stream()
                                    .filter(parts[0]::equalsIgnoreCase)
                                    .findAny()
                                    .orElse(parts[0]);
                            parameters.put(name, parts.length > 1 ? parts[1] : "");
                        }));
        if (parameters.keySet().stream().anyMatch("tlsCertificateKeyFilePassword"::equalsIgnoreCase)) {
            throw new IllegalArgumentException("Locker reads no encrypted key; decrypt it with openssl pkey, and remove"
                    + " tlsCertificateKeyFilePassword. address=" + uri);
        }
        removeSettingsOfTools(parameters, uri);
        // Locker's own names take precedence, so they can be appended to an application's connection string.
        TLS_FILES.forEach(
                (name, own) -> own.forEach(each -> parameters.computeIfAbsent(each, absent -> parameters.get(name))));
        BackendUri normal = new BackendUri(uri.scheme(), uri.rest(), parameters);
        normal.allowOnly(KNOWN);
        return normal;
    }

    /** Compass spells out the default mechanism, and Studio 3T adds settings with a prefix of its own. */
    private static void removeSettingsOfTools(Map<String, String> parameters, BackendUri uri) {
        // Without the tunnel, a host such as localhost is another server, with other locks.
        if (Boolean.parseBoolean(parameters.get("3t.ssh"))) {
            throw new IllegalArgumentException("Locker opens no SSH tunnel; name a host that this machine can reach,"
                    + " and remove 3t.ssh. address=" + uri);
        }
        parameters.keySet().removeIf(name -> name.startsWith("3t."));
        if (parameters.getOrDefault("authMechanism", "").matches("(?i)(DEFAULT)?")) {
            parameters.remove("authMechanism");
        }
    }

    static boolean isForDriver(String name) {
        return FORWARDED.contains(name);
    }
}

package io.locker.internal.tls;

import io.locker.spi.BackendUri;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds settings for TLS in an address whose client may connect without it. Whoever wrote them expects encryption.
 * Locker's own parameters are refused. A driver's settings get a warning, because they can only be guessed from their
 * names.
 */
public final class UnenforcedTls {
    /** The name of the logger. */
    public static final String LOGGER = "io.locker.internal.TlsOptions";

    /** Matches the names of settings for TLS in all drivers' spellings, by their first words. */
    private static final Pattern TLS_NAME = Pattern.compile("(?i)ca|keyPassword"
            + "|(use|require|enabled|verify|trust|server|client|[-_]){0,4}(ssl|tls|cert|trustStore|keyStore).*");

    /** Matches a {@code name=value} that selects TLS as a protocol, even if one word of the name is misspelt. */
    private static final Pattern TLS_PROTOCOL = Pattern.compile("(?i)(security[^=]*|[^=]*protocol)=.*(ssl|tls).*");

    private static final Pattern SWITCH = Pattern.compile("(?i)(pg|use|require)?[-_]?(ssl|tls)[-_]?(mode|connection)?");

    /** Matches a {@code name=value} that turns TLS off by being on, such as {@code ssl_disabled=true}. */
    private static final Pattern OPT_OUT =
            Pattern.compile("(?i)((ssl|tls)[-_.]?disabled?|(disable|skip|no)[-_.]?(ssl|tls))=(t(rue)?|1|y(es)?|on)");

    private static final Pattern NO_DEMAND =
            Pattern.compile("(?i)f(alse)?|0|n(o|one)?|off|disabled?|allow|optional|prefer(red)?");

    /** Matches a {@code name=value} that only waives a check of the server's certificate. */
    private static final Pattern WAIVER =
            Pattern.compile("(?i)[^=]*(trustServerCert|insecure|invalid|disable|(skip|no)[-_]?verify).*"
                    + "|.*(NonValidatingFactory|CERT_NONE|CERT_OPTIONAL|accept_invalid_certs)");

    private UnenforcedTls() {}

    /** Returns whether the value of a switch such as {@code ssl} turns TLS off, or leaves it to the server. */
    public static boolean allowsPlainText(String value) {
        return NO_DEMAND.matcher(value).matches();
    }

    /**
     * Refuses {@code ca}, {@code cert} and {@code key}. Logs one warning if any other setting concerns TLS, unless it
     * is empty or {@linkplain #allowsPlainText off}. Beside a switch that is off, a setting that waives a check does
     * not count either. The warning shows no values.
     *
     * @param uri an address that does not enforce TLS
     * @param settings its parameters, and settings from elsewhere that seem to apply to it
     * @param enforcement what would enforce TLS, such as {@code rediss://}
     * @throws IllegalArgumentException if the settings have one of {@link TlsOptions#PARAMETERS}
     */
    public static void check(BackendUri uri, Map<String, ?> settings, String enforcement) {
        if (TlsOptions.PARAMETERS.stream().anyMatch(settings::containsKey)) {
            throw TlsOptions.requiresTls(uri, enforcement);
        }
        Function<String, String> value =
                name -> String.valueOf(settings.get(name)).strip();
        boolean declined = settings.keySet().stream().anyMatch(name -> declinesTls(name, value.apply(name)));
        List<String> names = settings.keySet().stream()
                .filter(name -> suggestsTls(name, value.apply(name)) || isUnreadService(uri, name))
                .filter(name -> !(declined
                        && WAIVER.matcher(name + "=" + value.apply(name)).matches()))
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            System.getLogger(LOGGER)
                    .log(
                            Level.WARNING,
                            "The client may connect without TLS, although it has settings for TLS; use " + enforcement
                                    + " in the address, or remove them. settings=" + names + " address=" + uri);
        }
    }

    /** Unless the address has a mode, libpq takes the service's from pg_service.conf, which Locker ignores. */
    private static boolean isUnreadService(BackendUri uri, String name) {
        return name.equals("service")
                && uri.scheme().startsWith("postgres")
                && !uri.parameters().getOrDefault(name, "").isEmpty()
                && !uri.parameters().containsKey("sslmode");
    }

    private static boolean declinesTls(String name, String value) {
        boolean isSwitch = SWITCH.matcher(name).matches() || name.equalsIgnoreCase("encrypt");
        return (isSwitch && allowsPlainText(value))
                || OPT_OUT.matcher(name + "=" + value).matches();
    }

    private static boolean suggestsTls(String name, String value) {
        if (value.isEmpty() || allowsPlainText(value) || declinesTls(name, value)) {
            return false;
        }
        return SWITCH.matcher(name).matches()
                || TLS_NAME.matcher(name).matches()
                || TLS_PROTOCOL.matcher(name + "=" + value).matches();
    }
}

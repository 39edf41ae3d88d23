package io.locker.spi;

import io.locker.api.DurationText;
import io.locker.internal.text.NearestName;
import io.locker.internal.text.UserHome;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of a backend: a scheme, what follows it, and parameters.
 *
 * <p>{@code postgresql://db1,db2/app?table=locks} has the scheme {@code postgresql}, the rest {@code //db1,db2/app} and
 * the parameter {@code table}. Several hosts and unusual characters are allowed, which {@link java.net.URI} would
 * refuse.
 *
 * <p>The rest of a {@code jdbc:} address is the driver's whole URL, with the driver's parameters. The parameters are
 * only Locker's own, which come last: {@code passwordFile}, and those that start with {@code locker.}.
 *
 * @param scheme the scheme in lower case, without the colon
 * @param rest the undecoded text between the scheme's colon and the question mark
 * @param parameters the decoded parameters after the question mark, in the order given
 */
public record BackendUri(String scheme, String rest, Map<String, String> parameters) {

    /**
     * Creates an instance with a copy of the given components.
     *
     * @param scheme the scheme in lower case, without the colon
     * @param rest the undecoded text between the scheme's colon and the question mark
     * @param parameters the decoded parameters after the question mark, in the order given
     */
    public BackendUri {
        Objects.requireNonNull(scheme, "scheme");
        Objects.requireNonNull(rest, "rest");
        Objects.requireNonNull(parameters, "parameters");
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /**
     * Parses an address. White space and quotation marks around it are ignored, and so is {@code jdbc:} before
     * {@code mysql://} or {@code mariadb://}.
     *
     * @param given the address, such as {@code file:/var/lib/app/locks} or {@code memory:}
     * @return the parsed address
     * @throws IllegalArgumentException if the scheme is missing; if a parameter has no name, is repeated or has an
     *     invalid escape; or if the address contains a comment, a line break, an unmatched quotation mark or a variable
     *     in place of a host
     */
    public static BackendUri parse(String given) {
        String text = AddressTextNormalizer.clean(Objects.requireNonNull(given, "given"))
                .replaceFirst("(?i)^jdbc:(?=(mysql|mariadb)://)", "");
        if (JdbcUrlParser.isJdbc(text)) {
            return JdbcUrlParser.parse(text);
        }
        int colon = text.indexOf(':');
        if (colon <= 0 || !text.substring(0, colon).matches("[A-Za-z][A-Za-z0-9+.-]*")) {
            throw new IllegalArgumentException(
                    "An address must begin with a scheme and a colon, such as file: or postgresql://host/db. address="
                            + AddressRedactor.unparsed(text));
        }
        int question = text.indexOf('?', colon);
        String rest = question < 0 ? text.substring(colon + 1) : text.substring(colon + 1, question);
        String scheme = text.substring(0, colon).toLowerCase(Locale.ROOT);
        AddressTextNormalizer.checkDialect(scheme, rest);
        String query = question < 0 ? "" : text.substring(question + 1);
        BackendUri uri = new BackendUri(scheme, rest, query.isEmpty() ? Map.of() : readParameters(query, scheme));
        AddressTextNormalizer.check(uri);
        return uri;
    }

    private static Map<String, String> readParameters(String query, String scheme) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            String key = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            if (scheme.matches("mongodb(\\+srv)?") && isRedundantForMongo(pair, parameters.get(key))) {
                continue;
            }
            if (key.isEmpty() || parameters.put(decode(key), decode(value)) != null) {
                boolean hidden = query.contains("@") || AddressRedactor.mayBeSecret(decode(key), parameters);
                throw new IllegalArgumentException(
                        "An address parameter must have a name and must not be repeated. parameter="
                                + (hidden ? AddressRedactor.HIDDEN : key) + " scheme=" + scheme
                                + (hidden ? AddressRedactor.ENCODING_HINT : ""));
            }
        }
        return parameters;
    }

    /** MongoDB's connection strings may have empty and repeated options. A list of tags has one option for each. */
    private static boolean isRedundantForMongo(String pair, @Nullable String earlier) {
        return pair.isEmpty()
                || (earlier != null && pair.matches("(?i:readPreferenceTags)=.*|\\w+=" + Pattern.quote(earlier)));
    }

    /**
     * Decodes the {@code %XX} escapes in a part of an address, as UTF-8. A plus sign is left unchanged.
     *
     * @param text the part as written in the address
     * @return the decoded text
     * @throws IllegalArgumentException if a percent sign is not followed by two hexadecimal digits; the message omits
     *     the text, which may be a password
     */
    public static String decode(String text) {
        Objects.requireNonNull(text, "text");
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "A percent sign in an address must precede two hexadecimal digits; write %25 for a literal one.");
        }
    }

    /**
     * Parses the host list of an address.
     *
     * @param text comma-separated hosts, each with an optional port
     * @param usual the default port
     * @param example a valid address, for the error message
     * @return the hosts in the order given, without duplicates
     * @throws IllegalArgumentException if an element is not a valid host and port; the message omits anything that may
     *     be a password
     */
    public List<HostPort> hosts(String text, int usual, String example) {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(example, "example");
        Set<HostPort> hosts = new LinkedHashSet<>();
        for (String one : text.split(",", -1)) {
            hosts.add(HostPort.parse(one, usual)
                    .orElseThrow(() ->
                            new IllegalArgumentException("An address must have valid hosts, with ports between 1 and"
                                    + " 65535, such as " + example + ". address=" + this)));
        }
        return List.copyOf(hosts);
    }

    /**
     * Returns a parameter as a path, which may start with {@code ~} or {@code $HOME}.
     *
     * @param parameter the name of the parameter
     * @return the path, which need not exist; empty if the parameter is absent
     * @throws IllegalArgumentException if the value is not a valid path on this system
     */
    public Optional<Path> file(String parameter) {
        String text = parameters.get(Objects.requireNonNull(parameter, "parameter"));
        try {
            return text == null
                    ? Optional.empty()
                    : Optional.of(UserHome.ofThisProcess().read(text, UnaryOperator.identity()));
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "The address parameter is not a valid file path. parameter=" + parameter + " address=" + this, e);
        }
    }

    /**
     * Rejects unknown parameters, so that a typo does not go unnoticed.
     *
     * @param known the names of the parameters that the backend supports
     * @throws IllegalArgumentException if there is any other parameter; the message names it and the known ones
     */
    public void allowOnly(Set<String> known) {
        Objects.requireNonNull(known, "known");
        for (String key : parameters.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException("The address has a parameter that this backend does not support. "
                        + describeUnknown(key, known));
            }
        }
    }

    /**
     * Returns the fields of an error message about an unknown parameter.
     *
     * @param parameter the name of the parameter
     * @param known the names of the parameters that the backend supports
     * @return fields with the parameter's name (hidden if it may be part of a password), the known names, and the
     *     closest match, if any
     */
    public String describeUnknown(String parameter, Set<String> known) {
        Objects.requireNonNull(parameter, "parameter");
        Objects.requireNonNull(known, "known");
        String others = " known=" + new TreeSet<>(known) + NearestName.hint(parameter, known);
        return AddressRedactor.mayBeSecret(parameter, parameters)
                ? "parameter=" + AddressRedactor.HIDDEN + others + AddressRedactor.ENCODING_HINT
                : "parameter=" + parameter + others;
    }

    /**
     * Returns a parameter as a {@linkplain DurationParser duration}.
     *
     * @param parameter the name of the parameter
     * @param defaultUnit the unit to assume for a number without one
     * @param min the minimum value
     * @param max the maximum value
     * @return the duration; empty if the parameter is absent
     * @throws IllegalArgumentException if the value is not a duration, or is out of range
     */
    public Optional<Duration> duration(String parameter, TimeUnit defaultUnit, Duration min, Duration max) {
        String text = parameters.get(Objects.requireNonNull(parameter, "parameter"));
        Objects.requireNonNull(defaultUnit, "defaultUnit");
        Objects.requireNonNull(min, "min");
        Objects.requireNonNull(max, "max");
        if (text == null) {
            return Optional.empty();
        }
        return Optional.of(DurationParser.parse(text, defaultUnit)
                .filter(read -> read.compareTo(min) >= 0 && read.compareTo(max) <= 0)
                .orElseThrow(() ->
                        new IllegalArgumentException("The parameter must be a duration within its limits, such as "
                                + DurationParser.EXAMPLES + ". " + parameter + "=" + text + " min="
                                + DurationText.of(min) + " max=" + DurationText.of(max))));
    }

    /**
     * Returns the address in a form that is safe to show: without parameters, and without anything that may be a user
     * name or a password.
     */
    @Override
    public String toString() {
        return scheme + ":" + AddressRedactor.location(this);
    }
}

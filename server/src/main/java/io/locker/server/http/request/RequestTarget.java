package io.locker.server.http.request;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and the path of a request, as defined by <a href="https://www.rfc-editor.org/rfc/rfc9112#section-3.2">RFC
 * 9112</a>.
 *
 * @param host the host, with its port if it has one; empty if an HTTP/1.0 request names none
 * @param uri path and query, with their escapes
 */
public record RequestTarget(Optional<String> host, String uri) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?is)https?://([^/?]++)/?(.*)");
    private static final Pattern HOST = Pattern.compile("[^\\s/?#@,]*");

    /**
     * Parses the target. An absolute target, as proxies send it, overrides the header.
     *
     * @param target the second word of the request line
     * @param hostHeaders the values of all headers {@code Host}
     * @param needsHost false for HTTP/1.0, in which some load balancers send their health checks
     * @throws Problem.Refused if the host is missing, repeated or invalid
     */
    public static RequestTarget parse(String target, List<String> hostHeaders, boolean needsHost) {
        if (hostHeaders.size() > 1 || (needsHost && hostHeaders.isEmpty())) {
            throw Problem.malformed("A request must have exactly one Host header. count=" + hostHeaders.size())
                    .refused();
        }
        Matcher absolute = ABSOLUTE.matcher(target);
        RequestTarget read = absolute.matches()
                ? new RequestTarget(Optional.of(absolute.group(1)), "/" + absolute.group(2))
                : new RequestTarget(hostHeaders.stream().findFirst(), target);
        if (!HOST.matcher(read.host().orElse("")).matches()) {
            throw Problem.malformed("The host of a request must be one name or IP address, with an optional port.")
                    .refused();
        }
        return read;
    }
}

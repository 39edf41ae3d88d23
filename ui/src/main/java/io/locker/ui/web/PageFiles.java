package io.locker.ui.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The handler for the static files of the web page. They contain no data, so they need no login. */
public final class PageFiles {
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]+\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    private PageFiles() {}

    /**
     * Returns the response to a request that is not an {@linkplain UiRequest#isForApi() API request}. Reads from the
     * class path.
     */
    public static UiResponse answer(UiRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return UiResponse.error(405, "bad-method", "This path requires a different HTTP method. method=GET");
        }
        Matcher name = NAME.matcher(request.path().isEmpty() ? "index.html" : request.path());
        try (InputStream in =
                name.matches() ? PageFiles.class.getResourceAsStream("/io/locker/ui/page/" + name.group()) : null) {
            return in == null
                    ? UiResponse.error(404, "not-found", "There is no such file. path=" + request.path())
                    : new UiResponse(
                            200,
                            TYPES.get(name.group(1)) + "; charset=utf-8",
                            new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package program;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A client for the programs' own servers. */
final class Http {
    private Http() {}

    /** Returns the status and the body of the answer, separated by a space. Headers are names and values in turn. */
    static String post(int port, String path, String body, String... headers) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        call.setDoOutput(true);
        call.setReadTimeout((int) Expect.PATIENCE.toMillis());
        for (int at = 0; at < headers.length; at += 2) {
            call.setRequestProperty(headers[at], headers[at + 1]);
        }
        try {
            call.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            int status = call.getResponseCode();
            byte[] answer = status < 400 ? call.getInputStream().readAllBytes() : new byte[0];
            return (status + " " + new String(answer, StandardCharsets.UTF_8)).strip();
        } finally {
            call.disconnect();
        }
    }
}

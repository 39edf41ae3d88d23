package io.locker.benchmarks.features;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends requests to the lock server's HTTP API, on one connection and without a session. */
final class HttpCaller implements Caller {
    private static final Pattern SESSION = Pattern.compile("\"session\":\"[^\"]+\"");

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final String locks;

    HttpCaller(String url) {
        locks = url + "/v1/locks";
    }

    @Override
    public void perform(Call call) throws IOException, InterruptedException {
        switch (call.feature()) {
            case LOCK -> acquireAndRelease(call, "{}");
            case SHARED -> acquireAndRelease(call, "{\"mode\":\"shared\"}");
            case PERMIT -> acquireAndRelease(call, "{\"permits\":1,\"limit\":" + Call.LIMIT + "}");
            case LIST -> {
                String page = send(request("?prefix=" + call.name() + "&limit=" + call.size()));
                call.require(page.split(call.name(), -1).length > call.size());
            }
            default -> call.require(false);
        }
    }

    private void acquireAndRelease(Call call, String body) throws IOException, InterruptedException {
        Matcher session = SESSION.matcher(post("/" + call.name() + "/acquire", body));
        call.require(session.find());
        call.require(post("/" + call.name() + "/release", "{" + session.group() + "}")
                .contains("\"released\""));
    }

    private String post(String path, String body) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(locks + path)).timeout(Duration.ofMinutes(1));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("The lock server has refused a request. response=" + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {}
}

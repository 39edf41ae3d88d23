package io.locker.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.http.request.ApiRequestParser.Arrived;
import io.locker.server.http.request.Response;
import io.locker.server.log.ClusterIdStatus;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a follower tells its client when it loses the leader. */
final class ForwardedRequestTest implements ForwardedRequest.Client {
    private static final Response REDIRECT =
            new Response(307, Response.JSON, new byte[0], Map.of("Location", "http://127.0.0.1:7421/v1/locks/a"));

    private final EmbeddedChannel leader = new EmbeddedChannel();
    private final List<Response> responses = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"POST, outcome-unknown", "GET, unavailable", "HEAD, unavailable"})
    void onlyASentWriteHasAnUnknownOutcome(String method, String problem) {
        ForwardedRequest request = request(method);
        request.connected(leader);

        request.lost();

        assertOneProblem(problem);
    }

    @Test
    void aWriteThatWasNeverSentIsUnavailable() {
        request("POST").notConnected(new ConnectException("Connection refused"));

        assertOneProblem("unavailable");
    }

    @Test
    void aSecondFailureSendsNoSecondResponse() {
        ForwardedRequest request = request("POST");
        request.connected(leader);

        request.lost();
        request.lost();

        assertOneProblem("outcome-unknown");
    }

    @ParameterizedTest
    @CsvSource({"theirs, 421, unavailable", "'', 200, outcome-unknown"})
    void aResponseFromAnotherClusterIsNotRelayed(String id, int status, String problem) {
        ForwardedRequest request = request("POST");
        request.connected(leader);
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        ClusterIdHeader.set(response.headers(), new ClusterIdStatus(id, false));

        request.received(response);

        assertOneProblem(problem);
    }

    private ForwardedRequest request(String method) {
        Arrived arrived = new Arrived(method, "/v1/locks/a", Response.JSON, new byte[0], "127.0.0.1");
        Caller caller = new Caller(leader, new DefaultHttpHeaders(), Optional.empty());
        return new ForwardedRequest(
                this,
                new ForwardedRequest.Original(arrived, caller, false),
                REDIRECT,
                new ClusterIdStatus("ours", true));
    }

    private void assertOneProblem(String type) {
        assertThat(responses).singleElement().satisfies(response -> {
            assertThat(response.status()).isEqualTo(503);
            assertThat(new String(response.body(), UTF_8)).contains(type, "leader=http://127.0.0.1:7421");
        });
    }

    @Override
    @SuppressWarnings("NullAway") // the link is only closed, which needs no connector
    public LeaderLink link() {
        return new LeaderLink(null, leader.eventLoop());
    }

    @Override
    public void answer(Response response) {
        responses.add(response);
    }

    @Override
    public EventStream stream() {
        throw new AssertionError("The leader has sent no events.");
    }

    @AfterEach
    void closeChannel() {
        leader.finishAndReleaseAll();
    }
}

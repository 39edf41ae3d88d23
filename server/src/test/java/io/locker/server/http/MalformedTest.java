package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.locker.server.http.HttpClients.Answer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an invalid request gets a status code and one clear sentence, and changes nothing. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MalformedTest {
    private HttpCluster scene;

    @BeforeAll
    void start(@TempDir Path root) {
        scene = HttpCluster.alone(root);
    }

    @AfterAll
    void stop() {
        assertThat(scene.client().get("/v1/locks").with(200).json().path("names"))
                .isEmpty();
        scene.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST|acquire|{|The body is not valid JSON.
            POST|acquire|[]|The body is not a JSON object.
            POST|acquire|{} {}|The body has data after the JSON object.
            POST|acquire|{"wait":{}}|A field must be a string, a 32-bit integer or a boolean.
            POST|acquire|{"wiat":null}|The field is unknown.
            POST|acquire|{"permits":1.5,"limit":2}|A field must be a string, a 32-bit integer or a boolean.
            POST|acquire|{"permits":3000000000,"limit":2}|A field must be a string, a 32-bit integer or a boolean.
            POST|acquire|{"permits":1e400,"limit":2}|A field must be a string, a 32-bit integer or a boolean.
            POST|acquire|{"wait":"1s","wait":"2s"}|The body is not valid JSON.
            POST|acquire|{"timeout":"1s"}|The field is unknown.
            POST|acquire|{"wait":true}|This field must be a string.
            POST|acquire|{"wait":"soon"}|The value must be a duration such as 500ms, 90s, 1m30s, 1.5h or PT10S.
            POST|acquire|{"wait":"-5s"}|The value must be a duration such as 500ms, 90s, 1m30s, 1.5h or PT10S.
            POST|acquire|{"wait":"999999999999h"}|A duration is out of range.
            POST|acquire|{"ttl":"1ms"}|A duration is out of range.
            POST|acquire|{"mode":"write"}|The mode must be exclusive, shared or update.
            POST|acquire|{"permits":1}|A request for permits must specify a limit and must not specify a mode.
            POST|acquire|{"permits":3,"limit":2}|Permits must be between 1 and the limit.
            POST|acquire|{"permits":0,"limit":2}|A number is out of range.
            POST|acquire|{"requestId":"a b"}|The value must be 1 to 64 characters from the set [A-Za-z0-9._~-].
            POST|acquire|{"requestId":""}|This field is required.
            POST|acquire|{"purpose":"\\u0000"}|A string must not contain control characters or unpaired surrogates.
            POST|acquire|{"purpose":"\\ud800"}|A string must not contain control characters or unpaired surrogates.
            POST|acquire|{"session":"x","request":"1"}|The session id was not issued by this server.
            POST|acquire|{"session":"client.1000.a"}|A request in a session must have an increasing number.
            POST|acquire|{"session":"client.1000.a","request":1}|A 64-bit number must be a string, such as "12".
            POST|acquire|{"session":"client.1000.a","request":"0"}|A number is out of range.
            POST|acquire|{"session":"client.1000.a","request":"9999999999999999999"}|A number is out of range.
            POST|acquire|{"session":"client.1.a","request":"1x"}|A number must consist of 1 to 19 decimal digits.
            POST|acquire|{"session":"hold.1000.a","request":"1"}|A single-hold session cannot be used for another hold.
            POST|ticket|{"wait":"1s"}|A request for a ticket cannot wait; poll the ticket with GET.
            POST|renew|{}|This field is required.
            POST|break|{"reason":" "}|This field is required.
            POST|/v1/locks/%20a/acquire|{}|A lock name must not begin or end with white space.
            POST|/v1/locks/%00/acquire|{}|A lock name must not contain control characters.
            GET|/v1/locks/%FF||The text is not valid UTF-8.
            GET|/v1/locks?limit=0||A number is out of range.
            GET|/v1/locks?limit=x||A number must consist of 1 to 19 decimal digits.
            GET|/v1/locks?limit=1&limit=2||A query parameter must not be repeated.
            GET|/v1/locks?page=1||The field is unknown.
            GET|/v1/locks?limit||A query must consist of key=value pairs, joined by &.
            GET|/v1/locks/a/ticket||This field is required.
            GET|/v1/cluster?x=1||The field is unknown.
            """)
    void anInvalidRequestIsRefused(String method, String path, String body, String sentence) {
        String at = path.startsWith("/") ? path : "/v1/locks/a/" + path;
        Answer answer =
                method.equals("GET") ? scene.client().get(at) : scene.client().post(at, body);
        answer.problem(400, "malformed");
        assertThat(answer.text("title")).isEqualTo(sentence);
        assertThat(answer.text("detail")).startsWith(sentence);
        assertThat(answer.json().path("retryIsSafe").asBoolean(true)).isFalse();
    }

    @Test
    void unknownPathsAndMethodsAreReported() {
        scene.client().get("/v2").problem(404, "no-such-path");
        scene.client().get("/v1/locks/").problem(404, "no-such-path");
        JsonNode problem = scene.client()
                .get("/v1/locks/a/acquire")
                .problem(405, "wrong-method")
                .json();
        assertThat(problem.path("allowed").asText()).isEqualTo("POST");
        Answer answer = scene.client().delete("/v1/locks/a/ticket").problem(405, "wrong-method");
        assertThat(answer.headers().firstValue("Allow")).hasValue("POST, GET, HEAD");
    }

    @Test
    void aBodyWithoutAJsonContentTypeIsRefused() throws Exception {
        String body = "{}";
        raw(
                "POST /v1/locks/a/acquire HTTP/1.1\r\nHost: a\r\nContent-Type: text/plain\r\nContent-Length: 2\r\n\r\n"
                        + body,
                "415");
    }

    @Test
    void aRequestThatIsNotHttpIsRefused() throws Exception {
        raw("hello\r\n\r\n", "400");
        raw("GET / HTTP/9.9.9\r\n\r\n", "400");
        raw("POST /v1/sessions HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "400");
        raw("POST /v1/sessions HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n{}", "400");
        raw("GET /v1/locks/" + "a".repeat(9_000) + " HTTP/1.1\r\n\r\n", "414");
        raw("GET /v1/locks HTTP/1.1\r\nX: " + "a".repeat(20_000) + "\r\n\r\n", "431");
        raw("POST /v1/sessions HTTP/1.1\r\nContent-Length: 70000\r\n\r\n", "413");
    }

    @Test
    void aBodyThatIsNotUtf8IsRefused() throws Exception {
        String head = "POST /v1/locks/a/acquire HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
        String content = "Content-Type: application/json\r\nContent-Length: 17\r\n\r\n";
        raw(head + content + "{\"purpose\":\"\u00ff\u00fe\u00ff\"}", "400");
    }

    private void raw(String bytes, String status) throws Exception {
        try (RawConnection raw = new RawConnection(scene.port(0))) {
            raw.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            raw.awaitText("HTTP/1.1 " + status);
            raw.awaitText("urn:locker:problem:");
            if (!status.equals("415")) {
                raw.awaitEnd();
            }
        }
    }
}

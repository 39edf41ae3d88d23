package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the responses here, a bar stands for the end of a line. */
final class HttpResponseReaderTest {
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    private static ByteArrayInputStream bytes(String response) {
        return new ByteArrayInputStream(response.replace("|", "\r\n").getBytes(UTF_8));
    }

    private int read(String response) throws IOException {
        return new HttpResponseReader(bytes(response)).read(body);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK|Content-Length: 11||hello world",
                "HTTP/1.1 100 Continue||HTTP/1.1 200|content-length:11||hello world",
                "HTTP/1.1 200 OK|Transfer-Encoding: chunked||1;x=y|h|A|ello world|0|Grpc-Status: 0||"
            })
    void aResponseIsReadToItsEndAndNoPartPassesForTheWhole(String response) throws IOException {
        ByteArrayInputStream in = bytes(response + "next");
        HttpResponseReader reader = new HttpResponseReader(in);

        assertThat(reader.read(body)).isEqualTo(200);
        assertThat(body.toString(UTF_8)).isEqualTo("hello world");
        assertThat(reader.keepAlive()).isTrue();
        assertThat(in).hasContent("next");
        for (int end = 0; end < response.length(); end++) {
            String part = response.substring(0, end);
            assertThatThrownBy(() -> read(part)).isInstanceOf(EOFException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 400 Bad||no",
                "HTTP/1.0 400 Bad|Content-Length: 2||no",
                "HTTP/1.1 400 Bad|Connection: Close|Content-Length: 2||no"
            })
    void aResponseMayBeTheLastOfItsConnection(String response) throws IOException {
        HttpResponseReader reader = new HttpResponseReader(bytes(response));

        assertThat(reader.read(body)).isEqualTo(400);
        assertThat(body.toString(UTF_8)).isEqualTo("no");
        assertThat(reader.keepAlive()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-ERR unknown command|",
                "HTTP/1.1 abc||",
                "HTTP/1.1 200 OK|Content-Length: -1||",
                "HTTP/1.1 200 OK|Transfer-Encoding: chunked||1|ab|0||"
            })
    void aMalformedResponseIsRefused(String response) {
        assertThatThrownBy(() -> read(response)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void aHeaderHasLimits() {
        assertThatThrownBy(() -> read("x".repeat(9_000))).hasMessageContaining("too long");
        assertThatThrownBy(() -> read("HTTP/1.1 200 OK|" + "a: b|".repeat(201))).hasMessageContaining("too many");
    }
}

package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The HTTP around what etcd's gateway answers. */
class HttpResponseFuzzTest {
    static Stream<byte[]> httpResponses() {
        return Stream.of(
                        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}",
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;a\r\n{}\r\n0\r\nA: b\r\n\r\n",
                        "HTTP/1.1 100\r\n\r\nHTTP/1.0 400\r\nContent-Length: 4294967295\r\n\r\n")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("httpResponses")
    @FuzzTest
    void httpResponsesAreReadOrRefused(byte[] bytes) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            assertThat(new HttpResponseReader(new ByteArrayInputStream(bytes)).read(body))
                    .isBetween(200, 999);
            assertThat(body.size()).isLessThan(bytes.length);
        } catch (IOException e) {
            assertThat(e.getMessage()).matches("[A-Z].*\\..*");
        }
    }
}

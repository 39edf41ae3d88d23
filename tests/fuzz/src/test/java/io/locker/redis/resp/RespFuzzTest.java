package io.locker.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.redis.store.PubSubParser;
import io.locker.redis.topology.ClusterSlotsParser;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes that a Redis server sends. */
@Tag("ci")
class RespFuzzTest {

    static Stream<byte[]> streams() {
        return Stream.of(
                        "+OK\r\n:-9223372036854775808\r\n$-1\r\n*-1\r\n*0\r\n-MOVED 1 a:1\r\n",
                        "*2\r\n:1\r\n*4\r\n$1\r\nr\r\n$2\r\n17\r\n$1\r\nd\r\n$4\r\na\r\nb\r\n",
                        "*3\r\n$7\r\nmessage\r\n$1\r\nw\r\n$1\r\na\r\n*3\r\n$9\r\nsubscribe\r\n$1\r\nw\r\n:1\r\n",
                        "*1\r\n*3\r\n:0\r\n:16383\r\n*3\r\n$3\r\n::1\r\n:7001\r\n$2\r\nid\r\n",
                        "*2\r\n-ERR inner\r\n:1\r\n",
                        "*4194304\r\n$536870912\r\nshort",
                        "*1\r\n".repeat(9),
                        "+" + "x".repeat(RespDecoder.MAX_LINE),
                        "HTTP/1.1 400 Bad Request\r\n")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("streams")
    @FuzzTest
    void anyInputIsDecodedOrRefusedHoweverItIsSplit(byte[] stream) {
        List<String> whole = decode(stream, RespDecoder.MAX_LINE);

        assertThat(decode(stream, stream.length < 256 ? 1 : 61)).isEqualTo(whole);
        assertThat(decode(stream, 7)).isEqualTo(whole);

        // A request is an array of strings, so any bytes in it must come back unchanged.
        RespEncoder encoder = new RespEncoder();
        encoder.append(new RedisRequest("").add(stream));
        byte[] request =
                Arrays.copyOf(encoder.unwritten().array(), encoder.unwritten().limit());
        assertThat(decode(request, 1_000)).containsExactly(show(List.of(new byte[0], stream)));
    }

    private static List<String> decode(byte[] stream, int pieceSize) {
        RespDecoder decoder = new RespDecoder();
        ByteBuffer input = decoder.input();
        List<String> replies = new ArrayList<>();
        try {
            for (int at = 0; at < stream.length; at += pieceSize) {
                input.compact().put(stream, at, Math.min(pieceSize, stream.length - at));
                input.flip();
                for (RedisReply reply = decoder.decode(); reply != null; reply = decoder.decode()) {
                    replies.add(show(reply.said()));
                    interpret(reply);
                }
            }
        } catch (ProtocolException e) {
            replies.add("refused");
        }
        return replies;
    }

    /** Passes a reply to the code that accepts any structure. */
    private static void interpret(RedisReply reply) {
        ClusterSlotsParser.parse(reply);
        PubSubParser.parse(reply);
    }

    private static String show(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RespFuzzTest::show).toList().toString();
        }
        return value instanceof byte[] bytes ? "$" + new String(bytes, StandardCharsets.ISO_8859_1) : "" + value;
    }
}

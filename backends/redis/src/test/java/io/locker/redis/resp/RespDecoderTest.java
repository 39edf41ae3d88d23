package io.locker.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replies that the decoder accepts, and its limits. */
final class RespDecoderTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 1_000})
    void repliesMayArriveInPiecesOfAnySize(int pieceSize) throws ProtocolException {
        String numbers = "+OK\r\n:" + Long.MIN_VALUE + "\r\n:" + Long.MAX_VALUE + "\r\n";
        String strings = "$6\r\nä\r\n*1\r\n$0\r\n\r\n$-1\r\n";
        String arrays = "*-1\r\n*0\r\n*3\r\n*2\r\n:1\r\n$-1\r\n*0\r\n$1\r\na\r\n";

        assertThat(decode(numbers + strings + arrays + "-ERR no\r\n", pieceSize))
                .containsExactly(
                        "OK",
                        "-9223372036854775808",
                        "9223372036854775807",
                        "'ä\r\n*1'",
                        "''",
                        "null",
                        "null",
                        "[]",
                        "[[1, null], [], 'a']",
                        "error ERR no");
    }

    @Test
    void anErrorInsideAnArrayStandsForTheWholeReply() throws ProtocolException {
        assertThat(decode("*3\r\n:1\r\n-ERR inner\r\n:2\r\n:3\r\n", 100)).containsExactly("error ERR inner", "3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "H",
                "%1\r\n",
                ":\r\n",
                ":-\r\n",
                ":1x\r\n",
                ":9223372036854775808\r\n",
                ":-9223372036854775809\r\n",
                "$-2\r\n",
                "*-2\r\n",
                "$1\r\nab\r\n"
            })
    void malformedRepliesAreRefused(String reply) {
        assertThatThrownBy(() -> decode(reply, 1)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void eachLimitIsExact() throws ProtocolException {
        assertLimit("+" + "x".repeat(RespDecoder.MAX_LINE - 3) + "\r\n", "+" + "x".repeat(RespDecoder.MAX_LINE - 1));
        assertLimit("*1\r\n".repeat(RespDecoder.MAX_DEPTH), "*1\r\n".repeat(RespDecoder.MAX_DEPTH + 1));
        assertLimit("*" + RespDecoder.MAX_ELEMENTS + "\r\n", "*1\r\n*" + RespDecoder.MAX_ELEMENTS + "\r\n");
        String longest = "$" + RespDecoder.MAX_STRING_BYTES + "\r\n";
        assertLimit(longest, "*2\r\n$1\r\na\r\n" + longest);
    }

    @Test
    void theLimitsApplyToEachReplyByItself() throws ProtocolException {
        assertThat(decode("*1\r\n$1\r\na\r\n*" + RespDecoder.MAX_ELEMENTS + "\r\n$" + (512 << 20) + "\r\n", 100))
                .containsExactly("['a']");
    }

    private static void assertLimit(String within, String beyond) throws ProtocolException {
        assertThat(decode(within, 1_000)).hasSizeLessThan(2);
        assertThatThrownBy(() -> decode(beyond, 1_000)).hasMessageStartingWith("The response exceeds a limit");
    }

    private static List<String> decode(String text, int pieceSize) throws ProtocolException {
        byte[] bytes = Utf8.bytes(text);
        RespDecoder decoder = new RespDecoder();
        ByteBuffer input = decoder.input();
        List<String> replies = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += pieceSize) {
            input.compact().put(bytes, at, Math.min(pieceSize, bytes.length - at));
            input.flip();
            for (RedisReply reply = decoder.decode(); reply != null; reply = decoder.decode()) {
                replies.add(show(reply.said()));
            }
        }
        return replies;
    }

    private static String show(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RespDecoderTest::show).toList().toString();
        }
        if (value instanceof RedisErrorReplyException error) {
            return "error " + error.said();
        }
        return value instanceof byte[] bytes ? "'" + Utf8.text(bytes) + "'" : String.valueOf(value);
    }
}

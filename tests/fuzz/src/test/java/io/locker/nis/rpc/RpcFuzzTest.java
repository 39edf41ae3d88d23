package io.locker.nis.rpc;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.Locker;
import io.locker.nis.map.LockMapService;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls to the map server and replies to its client, as they come in a stream. */
@Tag("ci")
class RpcFuzzTest {
    private static final Locker LOCKER = Locker.open("memory:rpc-fuzz");
    private static final RpcServer.Service MAP =
            new LockMapService(LOCKER, "d", "here", warning -> {}).servedTo(client -> true);

    @AfterAll
    static void close() {
        LOCKER.close();
    }

    static Stream<byte[]> streams() {
        Stream<XdrWriter> calls = IntStream.rangeClosed(0, YpConstants.MAPLIST)
                .mapToObj(procedure ->
                        YpConstants.YPSERV.call(1, procedure, new XdrWriter().strings("d", "locks.byname", "a")));
        return Stream.concat(
                        calls, Stream.of(new XdrWriter().ints(1, 1, 0, 0, 0, 0).strings("value")))
                .map(message -> new XdrWriter()
                        .ints(0x8000_0000 | message.size())
                        .append(message)
                        .toBytes());
    }

    @MethodSource("streams")
    @FuzzTest
    void anyInputIsAnsweredOrRefused(byte[] stream) throws IOException {
        try {
            byte[] message = RecordMarking.read(new ByteArrayInputStream(stream), 4096);
            try {
                MAP.program().dispatch(message, MAP.overTcp());
            } catch (ProtocolException noCall) {
                MAP.program().results(1, message).readString();
            }
        } catch (ProtocolException | EOFException refused) {
            // The two ways in which bytes may be refused.
        }
    }
}

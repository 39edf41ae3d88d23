package io.locker.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore.Item;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** The value of a lock or a session in a versioned store. */
@Tag("ci")
class VersionedValueFuzzTest {
    private static final LockName NAME = new LockName("a");
    private static final String KEY = "lc4";

    static Stream<byte[]> values() {
        return Stream.of(
                        "",
                        "locker 1 x 30000 0",
                        "locker 1 x 9007199254740991 9007199254740991",
                        "locker 1 x 7 5\ndocument 4\nheld\nid 5\nclaim",
                        "locker 1 x 7 5\ndocument 99999999999\nheld",
                        "locker 1 x 7 5\n\n 0\n")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("values")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        String value = new String(bytes, UTF_8);
        VirtualTime time = new VirtualTime();
        MemoryVersionedServer server = new MemoryVersionedServer(time, MemoryVersionedServer.Feature.CLOCK);
        server.restore(Map.of(KEY, new Item(KEY, value, value), "sx", new Item("sx", value, value)));
        OpenRequest request = new OpenRequest(BackendUri.parse("test:store"), Duration.ofSeconds(1), time);

        try (StoreBackend backend = VersionedBackend.open(server.connect(time), request)) {
            boolean isListed = backend.names("", "", 1).contains(NAME);
            RefusalChecks.checkSame(isListed, !backend.read(NAME).isEmpty());
            backend.sessions().bury(Set.of("x"));
        } catch (BackendUnavailableException e) {
            RefusalChecks.checkSame(true, String.valueOf(e.getMessage()).contains("cannot read"));
        }
    }
}

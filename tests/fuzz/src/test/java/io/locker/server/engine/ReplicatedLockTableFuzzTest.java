package io.locker.server.engine;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.fuzz.RefusalChecks;
import io.locker.statemachine.Command;
import io.locker.statemachine.UnreadableDataException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Snapshots of the server: what is read is written as it was, so no byte of it can be another. */
@Tag("ci")
class ReplicatedLockTableFuzzTest {
    static Stream<byte[]> snapshots() {
        ReplicatedLockTable one = new ReplicatedLockTable();
        one.enter(7, 5).apply(5, new Command.OpenSession("s", "web", 9));
        ReplicatedLockTable restored = new ReplicatedLockTable();
        restored.enter(8, 5).apply(5, new Command.NewTerm(3));
        restored.restored(true);
        return Stream.of(new ReplicatedLockTable(), one, restored).map(ReplicatedLockTableFuzzTest::written);
    }

    private static byte[] written(ReplicatedLockTable served) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            served.image().writeTo(bytes);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return bytes.toByteArray();
    }

    @MethodSource("snapshots")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) throws IOException {
        ReplicatedLockTable read = new ReplicatedLockTable();
        try {
            read.load(new ByteArrayInputStream(bytes));
        } catch (UnreadableDataException e) {
            RefusalChecks.check(e);
            return;
        }
        RefusalChecks.checkSame(Arrays.toString(bytes), Arrays.toString(written(read)));
    }
}

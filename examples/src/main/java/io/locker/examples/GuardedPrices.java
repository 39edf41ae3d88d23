package io.locker.examples;

import io.locker.api.Hold;
import io.locker.guards.file.FileGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** A wrong and a right way to read a guarded file before changing it. */
final class GuardedPrices {
    private final Path directory;
    private final FileGuard guard;

    GuardedPrices(Path directory, FileGuard guard) {
        this.directory = directory;
        this.guard = guard;
    }

    /** Reads past the guard, so that an earlier holder's late write is accepted and then lost. */
    void readPastTheGuard(Hold hold, UnaryOperator<byte[]> change) throws IOException {
        byte[] before = Files.readAllBytes(directory.resolve("prices")); // wrong: the guard has not seen the token
        byte[] after = change.apply(before); // your predecessor can still write now
        guard.write("prices", hold, out -> out.write(after)); // and this overwrites its change
    }

    /** Reads through the guard, which refuses earlier holders from then on. */
    void readThroughTheGuard(Hold hold, UnaryOperator<byte[]> change) throws IOException {
        byte[] before = guard.read("prices", hold).orElseThrow(); // right: earlier holders are refused from now on
        byte[] after = change.apply(before);
        guard.write("prices", hold, out -> out.write(after));
    }
}

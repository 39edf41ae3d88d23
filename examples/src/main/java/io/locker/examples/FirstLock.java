package io.locker.examples;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.guards.file.FileGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Takes a lock in this user's state directory, and writes a guarded file into the directory that is its argument. */
final class FirstLock {
    private FirstLock() {}

    static void main(String[] args) throws InterruptedException, IOException {
        Path directory = Path.of(args[0]);
        byte[] report = "All is well.".getBytes(StandardCharsets.UTF_8);
        // region first-lock
        FileGuard guard = new FileGuard(directory);
        try (Locker locker = Locker.open("file:");
                Hold hold = locker.lock("report").acquire()) { // waits for its turn
            guard.write("report.txt", hold, out -> out.write(report)); // refused if a later holder has written
        }
        // endregion
    }
}

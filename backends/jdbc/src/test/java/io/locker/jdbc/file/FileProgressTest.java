package io.locker.jdbc.file;

import io.locker.LockerOptions;
import io.locker.testkit.contract.LockSubject;
import io.locker.testsupport.progress.DistantClient;
import io.locker.testsupport.progress.ProgressContract;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class FileProgressTest extends ProgressContract {
    private final LockSubject subject;

    FileProgressTest(@TempDir Path directory) {
        subject = new FileLockSubject(directory.resolve("locks"));
    }

    /** A process that dies also unlocks its session's byte, by which this backend tells it from a live one. */
    @Override
    protected void kill(DistantClient client) {
        super.kill(client);
        client.locker().close();
    }

    @Override
    protected DistantClient open(LockerOptions options, Duration roundTrip) {
        return DistantClient.of(subject.open(options), roundTrip);
    }
}

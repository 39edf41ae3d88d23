package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Guarantee;
import io.locker.testkit.Examination;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} says about a directory. */
final class FileExaminerTest {
    @Test
    void aMissingStoreIsNotCreated(@TempDir Path folder) {
        String address = "file:" + folder.resolve("a/b");

        assertThat(Examination.of(new FileBackendProvider(), address).isSetUp()).isFalse();
        assertThat(folder).isEmptyDirectory();

        Locker.open(address).close();
        assertThat(Examination.of(new FileBackendProvider(), address).isSetUp()).isTrue();
    }

    @Test
    void onlyAKnownLocalFileSystemPassesTheCheck() {
        Checkup checkup = new Checkup(Clock.systemUTC());
        List.of("ext4", "overlay", "nfs4", "tmpfs").forEach(type -> FileExaminer.judge(type, checkup));

        assertThat(checkup.results())
                .extracting(Result::status)
                .containsExactly(Status.SOUND, Status.NOT_CHECKED, Status.FINDING, Status.FINDING);
        assertThat(checkup.results().stream().flatMap(result -> result.weakens().stream()))
                .containsExactly(Guarantee.LINEARIZABLE, Guarantee.DURABLE);
    }
}

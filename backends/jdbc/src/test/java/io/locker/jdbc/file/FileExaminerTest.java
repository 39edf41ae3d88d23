package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.health.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} says about a directory. */
final class FileExaminerTest extends HealthContract {
    @Test
    void aMissingStoreIsNotCreated(@TempDir Path folder) {
        String address = "file:" + folder.resolve("a/b");

        assertThat(examine(address).isSetUp()).isFalse();
        assertThat(folder).isEmptyDirectory();

        Locker.open(address).close();
        assertThat(examine(address).isSetUp()).isTrue();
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

    @Test
    @Tag("ci")
    @Plants({Question.RESTART, Question.SPACE})
    void aFileSystemThatIsInMemoryAndNearlyFullIsFound(@TempDir Path folder) throws IOException {
        String address = "file:" + folder.resolve("locks");
        Assumptions.assumeTrue(
                examine(address).checks(Status.SOUND).containsAll(List.of(Check.DURABILITY, Check.CAPACITY)),
                "The temporary directory is not on a local disk with room.");
        try (SmallDisk disk = new SmallDisk(folder, 4)) {
            disk.fill();

            assertThat(examine(address).checks(Status.FINDING)).containsExactly(Check.DURABILITY, Check.CAPACITY);
        }
    }
}

package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import io.locker.testsupport.server.NisLaunchConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Serves the passwd file that each release left behind, reads its locks, and writes to its accounts. */
@Tag("ci")
class NisReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("passwd")
    void theLocksAreReadAndTheAccountsAcceptWrites(String release, @TempDir Path folder) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        List<String> passwd = Files.readAllLines(data.directory().resolve("passwd"));
        try (NisTestDomain domain = new NisTestDomain(folder, fresh -> NisLaunchConfig.master(passwd, List.of()))) {
            data.assertMatches(domain.store(NisTestDomain.PATIENT));

            try (Hold hold = domain.client(NisTestDomain.PATIENT).lock("new").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }
    }
}

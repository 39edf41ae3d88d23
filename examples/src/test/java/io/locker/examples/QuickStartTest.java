package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickStartTest {

    @Test
    void theFirstLockWritesItsReport(@TempDir Path home) {
        TestProcess.java(List.of("-Duser.home=" + home), FirstLock.class, home.toString())
                .run()
                .requireSuccess();

        assertThat(home.resolve("report.txt")).hasContent("All is well.");
    }

    @Test
    void itShipsTheOrderAndLeavesNoLock(@TempDir Path home) {
        String output = TestProcess.java(List.of("-Duser.home=" + home), QuickStart.class)
                .run()
                .requireSuccess();

        assertThat(output).contains("Order 42 is shipped.");
        assertThat(home.resolve(".local/state/locker/locker.db")).exists();
    }
}

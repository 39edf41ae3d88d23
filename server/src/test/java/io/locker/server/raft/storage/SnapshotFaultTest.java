package io.locker.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import io.locker.server.log.LogStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a failed snapshot is reported to SOFAJRaft, which otherwise waits for it and never starts another. */
@Tag("ci")
final class SnapshotFaultTest {
    @TempDir
    Path directory;

    private Status write(LogStateMachine.Image image) {
        return RaftStateMachine.write(image, new LocalSnapshotWriter(directory.toString(), null, new RaftOptions()));
    }

    @Test
    void aFullDiskIsReported() {
        Status status = write(out -> {
            throw new IOException("No space left on device");
        });

        assertThat(status.isOk()).isFalse();
        assertThat(status.getErrorMsg())
                .startsWith("The snapshot cannot be written. file=")
                .contains("No space left on device");
    }

    @Test
    void anErrorFromTheStateMachineIsReported() {
        Status status = write(out -> {
            throw new StackOverflowError();
        });

        assertThat(status.isOk()).isFalse();
        assertThat(status.getErrorMsg()).contains("StackOverflowError");
    }
}

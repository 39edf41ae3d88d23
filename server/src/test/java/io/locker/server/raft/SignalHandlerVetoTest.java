package io.locker.server.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
@Tag("each-java")
final class SignalHandlerVetoTest {

    /** A process that initializes SOFAJRaft, and computes until Flight Recorder has sampled it. */
    static final class Profiled {
        private Profiled() {}

        public static void main(String[] args) throws Exception {
            Class.forName(NodeImpl.class.getName());
            AtomicBoolean sampled = new AtomicBoolean();
            try (RecordingStream recording = new RecordingStream()) {
                recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(20));
                recording.onEvent("jdk.ExecutionSample", sample -> sampled.set(true));
                recording.startAsync();
                Await.until(
                        "a thread is sampled",
                        () -> IntStream.range(0, 1_000_000).anyMatch(i -> sampled.get()));
            }
        }
    }

    @Test
    void flightRecorderCanSampleANode() {
        TestProcess.java(List.of(), Profiled.class).run().requireSuccess();
    }
}

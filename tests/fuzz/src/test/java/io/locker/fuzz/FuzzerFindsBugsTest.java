package io.locker.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Planted mistakes, one for each kind of input, which fuzzing must find: otherwise it looks at nothing.
 *
 * <p>A seed does not make Jazzer's search repeatable. So the tests that expect it to find a planted bug allow far more
 * inputs than it usually needs.
 */
@Tag("slow")
class FuzzerFindsBugsTest {
    private static final int FOUND = 77;

    /** The search is bounded by a count, so that a busy machine tries as many inputs as an idle one. */
    private static final int INPUTS = 2_000_000;

    private static final Duration HUNG_AFTER = Duration.ofMinutes(9);

    @TempDir
    Path root;

    private void finds(String target, String fault) {
        TestProcess.Result result = TestProcess.command(
                        ChildJvm.java(),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + target,
                        "--instrumentation_includes=io.locker.**",
                        "--reproducer_path=" + root,
                        "-artifact_prefix=" + root + "/",
                        "-seed=1",
                        // A reduced input may lack the field that the mistake is in.
                        "-reduce_inputs=0",
                        "-runs=" + INPUTS)
                .directory(root)
                .run(HUNG_AFTER);

        assertThat(result.output().lines().filter(line -> line.startsWith("== Java Exception")))
                .singleElement()
                .asString()
                .contains(fault);
        assertThat(result.exitCode()).isEqualTo(FOUND);
    }

    @Test
    void theFuzzerFindsADroppedFieldByMutatingMessages() throws Exception {
        finds("io.locker.wire.BuggyCallFuzzTarget", "It is another after it was written and read.");
    }

    @Test
    void theFuzzerFindsADroppedFieldByMutatingBytes() throws Exception {
        finds("io.locker.wire.BuggyCallBytesFuzzTarget", "It is another after it was written and read.");
    }

    @Test
    void theFuzzerMutatesAValidRequestIntoOneThatFails() throws Exception {
        finds("io.locker.server.http.BuggyRequestFuzzTarget", "The refusal blames nobody, or is no sentence.");
    }

    @Test
    void theFuzzerFindsAFieldThatTheTextCodecDrops() throws Exception {
        finds("io.locker.statemachine.BuggyDocumentFuzzTarget", "It is another after it was written and read.");
    }
}

package io.locker.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a program under the real agent of OpenTelemetry, which exports nothing. */
@Tag("slow")
class TracingAgentTest {
    @Test
    void backgroundWorkHasNoTraceAndACallersWorkHasItsOwn() {
        String agent = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.contains("opentelemetry-javaagent"))
                .findAny()
                .orElseThrow();
        List<String> options = List.of(
                "-javaagent:" + agent,
                "-Dotel.traces.exporter=none",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                "-Dotel.instrumentation.common.default-enabled=false",
                "-Dotel.instrumentation.executors.enabled=true",
                "-Dotel.instrumentation.opentelemetry-api.enabled=true");

        String output = TestProcess.java(options, TracedProgram.class).run().requireSuccess();

        assertThat(output.lines())
                .filteredOn(line -> line.startsWith("> "))
                .containsExactly(
                        "> heartbeat in none",
                        "> timeout in third",
                        "> grant in second",
                        "> computation in fourth",
                        "> timer in none");
    }
}

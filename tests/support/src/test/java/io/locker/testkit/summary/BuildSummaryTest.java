package io.locker.testkit.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildSummaryTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    private Path root;

    private void report(String module, Instant written, String tests) throws IOException {
        Path directory = Files.createDirectories(root.resolve(module).resolve("target/surefire-reports"));
        Path file = Files.writeString(directory.resolve("TEST-A.xml"), "<testsuite>" + tests + "</testsuite>");
        Files.setLastModifiedTime(file, FileTime.from(written));
    }

    private List<String> summary() throws IOException {
        return BuildSummary.of(root, START).stream()
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    @Test
    void theSummaryEndsWithTheTotalsAndTheMissingServers() throws IOException {
        report("core", START, "<testcase/><testcase><error/></testcase>");
        report("backends/etcd", START, """
                <testcase classname="A" name="waits"><flakyFailure/></testcase>
                <testcase><skipped message="There is no etcd: none was found."/></testcase>
                <testcase><skipped>TestAbortedException: There is no node: none was found.</skipped></testcase>
                <testcase><skipped message="The backend lacks a capability."/></testcase>
                """);

        assertThat(summary())
                .containsExactly(
                        "Tests passed failed skipped",
                        "backends/etcd 1 0 3",
                        "core 1 1 0",
                        "Total 2 1 3",
                        "Rerun after a stall of the machine: A.waits",
                        "Missing servers and programs, whose tests were skipped: etcd, node");
    }

    @Test
    void reportsOfAnEarlierBuildAreIgnored() throws IOException {
        report("core", START.minusSeconds(1), "<testcase/>");

        assertThat(summary()).isEmpty();
    }
}

package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.testsupport.server.TestServers;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All benchmarks run; what they measure here says nothing. */
@Tag("slow")
class BenchmarksTest {
    @TempDir
    Path temp;

    @Test
    void aLibraryThatFailsIsShownOnThePageBesideTheOthers() throws Exception {
        Path page = Files.writeString(
                temp.resolve("page.md"),
                "<!-- generated: speedups -->\n<!-- end -->\n<!-- generated: warm -->\n<!-- end -->\n");

        assertThatThrownBy(() -> BenchmarkOutput.of(
                        temp,
                        "peers",
                        "--page=" + page,
                        "--peers=locker-redis,spring-mysql",
                        "--mysql=mysql://root@127.0.0.1:" + TestServers.freePort() + "/absent",
                        "--rounds=1",
                        "--millis=100",
                        "--warmup=1",
                        "--warmup-of-several=1",
                        "--patience=200"))
                .hasMessageEndingWith("--peers=spring-mysql");

        assertThat(page).content().containsPattern("\\| `redis:` \\| [1-9]").contains("| Spring on MariaDB | failed |");
    }

    @Test
    void peersAreComparedOnRedis() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp,
                        "peers",
                        "--peers=locker-redis,redisson-fenced,spring-redis",
                        "--parts=contests,names",
                        "--shapes=2x2",
                        "--rounds=1",
                        "--seconds=1",
                        "--warmup=1",
                        "--warmup-of-several=1",
                        "--names=20"))
                .contains("\"2x2x1 locker-redis round 1\":{")
                .contains("\"2x2x1 redisson-fenced round 1\":{")
                .contains("\"names spring-redis\":[");
    }

    @Test
    void peersAreComparedOnPostgresql() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp,
                        "peers",
                        "--peers=postgresql",
                        "--parts=contests,names",
                        "--shapes=1x1",
                        "--rounds=1",
                        "--seconds=1",
                        "--warmup=1",
                        "--warmup-of-several=1",
                        "--names=20"))
                .contains("\"1x1x1 locker-postgresql round 1\":{")
                .contains("\"1x1x1 pg-advisory round 1\":{")
                .contains("\"names spring-jdbc\":[");
    }

    @Test
    void eachLibraryGetsItsFirstLockWithOnlyItsOwnJars() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "first-lock", "--rounds=1"))
                .containsPattern("locker-server.u0009COLD.u0009FIRST_LOCK_MILLIS.u0009[1-9]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locker-redis", "locker-etcd", "locker-zookeeper", "locker-server"})
    void aFirstLockLoadsNoCostlyPartOfTheJdk(String competitor) throws Exception {
        Path classes = temp.resolve("classes.log");
        String figures = BenchmarkOutput.of(
                temp,
                "first-lock",
                "--rounds=1",
                "--peers=" + competitor,
                "--client-options=-Xlog:class+load:file=" + classes);
        assumeTrue(figures.contains("FIRST_LOCK_MILLIS"), "The server is not installed.");

        assertThat(Files.readAllLines(classes))
                .isNotEmpty()
                .filteredOn(line -> line.matches(".*\\.(MetadataRepository|ObjectMethods|SSLContextImpl) .*"))
                .isEmpty();
    }

    @Test
    void mergingIsMeasured() throws Exception {
        String small = "--places=redis";
        assertThat(BenchmarkOutput.of(temp, "merge", small, "--callers=2", "--rounds=1", "--warmup=1", "--seconds=1"))
                .contains("\"redis 2\":{")
                .contains("\"merged\":[")
                .contains("\"redis flights\":{")
                .contains("\"redis distant flights\":{");
    }

    @Test
    void theGrowthOfEachOperationIsMeasured() throws Exception {
        assertThat(said(0, "growth", "--small=2", "--large=20", "--rounds=1", "--results=" + temp))
                .contains("\n| acquire | ")
                .contains("\n| take-tickets | ");
    }

    /** Quarkus and the command need builds of their own. A call with a wrong result fails the benchmark. */
    @Test
    void eachFeatureIsTimedThroughEachInterface() throws Exception {
        String tables = said(
                0,
                "features",
                "--backends=locker",
                "--interfaces=spring,http,python,node",
                "--checkout=..",
                "--warmup-millis=1",
                "--rounds=1",
                "--millis=1",
                "--results=" + temp);

        assertThat(tables)
                .contains("|  | `locker:` | Spring | HTTP | Python | Node |")
                .containsPattern("\n\\| a plain lock \\| 1\\.0( \\| [0-9.,]+){4} \\|\n")
                .containsPattern("\n\\| a tick that runs( \\| [0-9.,]+){2}( \\| ){3} \\|\n");
    }

    @Test
    void theGuardIsComparedWithItself() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "guard", "--databases=h2,derby", "--warmup-millis=1", "--millis=1"))
                .contains("\"h2, known row\":{", "\"derby, new row\":{");
    }

    @Test
    void theKillOfAHolderIsMeasured() throws Exception {
        String peers = "--peers=locker-redis,locker-postgresql,pg-advisory";
        assertThat(BenchmarkOutput.of(temp, "peers", peers, "--parts=kills", "--kills=1"))
                .contains("\"kills locker-redis\":[");
    }

    private String said(int code, String... args) throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        assertThat(Benchmarks.run(List.of(args), out, out)).isEqualTo(code);
        return said.toString(StandardCharsets.UTF_8);
    }

    @Test
    void anUnusedSettingIsRefused() throws Exception {
        assertThat(said(64, "merge", "--round=2"))
                .startsWith("This benchmark has no such setting. unknown=[round] known=[")
                .doesNotContain("\tat ");
    }

    @Test
    void anInvalidSettingIsRefused() throws Exception {
        assertThat(said(64, "peers", "rounds")).startsWith("A setting must have the form --name=value. given=rounds\n");
        assertThat(said(64, "peers", "--rounds=many"))
                .startsWith("The setting must be a positive integer. rounds=many\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"peers", "first-lock", "features", "merge", "crowd", "failover"})
    void eachBenchmarkListsItsSettings(String name) throws Exception {
        assertThat(said(0, "--help")).contains("\n  " + name + " ");
        assertThat(said(0, name, "--help"))
                .startsWith(name + ": ")
                .containsPattern("\n  --[a-z-]+=.*\n")
                .contains(BenchmarkOutput.placesOf(name));
        assertThat(said(64)).startsWith("Specify a benchmark:\n");
    }
}

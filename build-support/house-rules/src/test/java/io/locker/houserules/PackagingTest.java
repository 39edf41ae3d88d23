package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The tarball and the Debian package, each installed into an empty root away from the checkout, and used there. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "deploy/package needs the GNU tools.")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PackagingTest {
    private static final String DPKG = "PATH=$PATH:/usr/sbin:/sbin dpkg --root=$PWD --log=$PWD/dpkg.log"
            + " --force-depends,not-root,script-chrootless ";
    private static final String UNPACK = "mkdir -p opt && tar -xzf $DIST/locker-*.tar.gz -C opt";

    /** As under DynamicUser, the state directory is a link. */
    private static final String USE_THE_UNIT = """
            mkdir -p var/lib/private/locker-server && ln -s private/locker-server var/lib/
            $(sed -n "/^ExecStart=/{s/^ExecStart=/ /; s| /| $PWD/|g; p}" $unit) >server.log 2>&1 &
            trap 'kill $!; wait; cat server.log' EXIT
            until grep -qs '^ready' server.log; do kill -0 $!; sleep 0.1; done
            ./locker run --wait 1m --at locker://127.0.0.1:$LOCKER_SERVER_GRPC_PORT remote -- printenv LOCKER_NAME
            """;

    private Path dist;

    @BeforeAll
    void makePackages(@TempDir Path directory) {
        Programs.need("zip", "zip");
        dist = directory;
        run(directory, "\"$CHECKOUT/deploy/package\" --no-build .");
    }

    private String run(Path root, String script) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "CHECKOUT",
                Repository.here().root().toString(),
                "DIST",
                dist.toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "XDG_CACHE_HOME",
                root.resolve("cache").toString()));
        for (String port : List.of("GRPC", "HTTP", "PEER")) {
            environment.put("LOCKER_SERVER_" + port + "_PORT", Integer.toString(TestServers.freePort()));
        }
        TestProcess.Result result = new Shell(root, environment)
                .run(Duration.ofMinutes(5), List.of("bash", "-eo", "pipefail", "-c", script));
        assertThat(result.exitCode())
                .as("%s printed%n%s", script, result.output())
                .isZero();
        return result.output();
    }

    private void use(Path root, String prefix, String units) {
        String unit = units + "/locker-server.service";
        run(root, "ln -s " + prefix + "/bin/locker locker");
        assertThat(run(root, "./locker run --at file:locks local -- printenv LOCKER_NAME"))
                .isEqualTo("local\n");
        assertThat(run(root, "./locker ls --at jdbc:sqlserver://127.0.0.1:1 || test $? = 78"))
                .endsWith("/" + prefix + "/lib/locker/drivers\n");
        assertThat(root.resolve(prefix + "/lib/locker/drivers")).isEmptyDirectory();
        assertThat(run(root, "./locker run --at jdbc:h2:$PWD/h2 sql -- printenv LOCKER_NAME"))
                .isEqualTo("sql\n");
        assertThat(run(root, "./locker help server")).contains("--grpc-port");
        assertThat(run(root, "unit=" + unit + "\n" + USE_THE_UNIT))
                .startsWith("remote\n")
                .doesNotContain("SEVERE");
        assertThat(run(root, ". " + prefix + "/share/bash-completion/completions/locker; complete -p locker"))
                .contains("_complete_locker");

        Programs.need("groff", "groff");
        assertThat(run(root, "zcat " + prefix + "/share/man/*/*.gz | groff -man -ww -Tascii -P-cbou"))
                .contains("--once-per TIME", "locker cluster backup", "--http-max-wait TIME")
                .doesNotContain("warning:")
                .doesNotContainPattern("@[A-Z]+@");
        Programs.need("systemd", "systemd-analyze");
        assertThat(run(root, "systemd-analyze verify --root=$PWD --recursive-errors=no $PWD/" + unit))
                .isEmpty();
    }

    @Test
    void pipAndNpmInstallTheClientsOfTheTarball(@TempDir Path root) {
        Programs.need("pip", "pip3");
        Programs.need("npm", "npm");
        run(root, UNPACK);
        assertThat(root.resolve("opt/locker/share/locker/locker.proto")).isNotEmptyFile();

        run(root, """
                echo {} >package.json
                pip3 install --no-index --target . ./opt/locker/share/locker/clients/python
                npm install --offline --no-audit --install-links ./opt/locker/share/locker/clients/node
                rm -r opt
                python3 -c 'from locker import Client'
                node --input-type=module -e 'import { Client } from "locker-client"'
                ls locker/py.typed node_modules/locker-client/src/api.d.ts
                """);
    }

    @Test
    void theClientsGetAVersionInTheSpellingOfPipAndNpm(@TempDir Path root) {
        assertThat(run(root, """
                for version in 1.2.3 2.0 1.2.0-rc1 1.2.0-beta.2 1.2.0-SNAPSHOT; do
                    "$CHECKOUT/deploy/stage-clients" $version .
                    python=$(sed -n 's/^Version: //p' python/PKG-INFO)
                    echo $python $(grep '"version"' node/package.json | cut -d '"' -f 4)
                done
                """).lines())
                .containsExactly(
                        "1.2.3 1.2.3",
                        "2.0.0 2.0.0",
                        "1.2.0rc1 1.2.0-rc1",
                        "1.2.0b2 1.2.0-beta.2",
                        "1.2.0.dev0+snapshot 1.2.0-SNAPSHOT");
    }

    @Test
    void theTarballWorksWhereItIsUnpacked(@TempDir Path root) {
        run(root, UNPACK + " && install -D -t etc/locker opt/locker/share/locker/server.conf");
        run(root, "install -D -m 644 -t etc/systemd/system opt/locker/lib/systemd/system/*");

        use(root, "opt/locker", "etc/systemd/system");
    }

    @Test
    void aCommandSeesWhatItSeesUnderFlock(@TempDir Path root) {
        Programs.need("dash", "dash");
        Programs.need("flock", "flock");
        run(root, UNPACK);
        Path checkout = Repository.here().root().resolve("locker");
        FlockProbe probe = new FlockProbe(root, checkout);
        List<String> underFlock = probe.under("flock", root.resolve("file").toString());
        assertThat(underFlock).as("the probe has run").contains("the input", "to the errors");

        for (Path launcher : List.of(checkout, root.resolve("opt/locker/bin/locker"))) {
            for (String shell : List.of("dash", "bash")) {
                assertThat(probe.under(shell, launcher.toString(), "run", "a", "--"))
                        .as("%s %s", shell, launcher)
                        .containsExactlyElementsOf(underFlock);
            }
        }
    }

    @Test
    @Tag("slow")
    void theDebianPackageIsInstalledUpgradedAndPurged(@TempDir Path root) {
        Programs.need("dpkg", "dpkg");
        run(root, "mkdir -p var/lib/dpkg; " + DPKG + "--install $DIST/*.deb");
        run(root, "echo 'log-format = json' >>etc/locker/server.conf; " + DPKG + "--install $DIST/*.deb");

        use(root, "usr", "usr/lib/systemd/system");
        assertThat(root.resolve("server.log")).content().contains("\"level\":\"INFO\"");

        run(root, DPKG + "--purge locker");
        assertThat(root.resolve("usr")).doesNotExist();
        assertThat(root.resolve("var/lib/locker-server/log")).isDirectory();
    }

    @Test
    void theTarballHasNoJarTwiceAndNoDeadLink(@TempDir Path root) {
        run(root, UNPACK);

        assertThat(run(root, "find opt -xtype l")).isEmpty();
        assertThat(run(root, "find opt -type f -name '*.jar' -printf '%f\\n' | sort | uniq -d"))
                .isEmpty();
        assertThat(run(root, "cat opt/locker/share/doc/locker/docs/backends/etcd.md"))
                .contains("`EtcdGuard` protects", "](../guide/leases-and-guards.md)")
                .doesNotContain(".java)");
    }

    @Test
    void theTarballHasSqliteForWindows(@TempDir Path root) {
        run(root, UNPACK);

        assertThat(run(root, "zip -sf opt/locker/lib/locker/cli/lib/sqlite-jdbc-*.jar"))
                .contains("org/sqlite/native/Windows/x86_64/sqlitejdbc.dll");
    }

    @Test
    @Tag("slow")
    void theCommandOnlyPackageSaysThatItHasNoServer(@TempDir Path root) {
        run(root, "\"$CHECKOUT/deploy/package\" --no-build --command-only . && tar -xzf locker-command-*.tar.gz");

        assertThat(run(root, "find . -xtype l")).isEmpty();
        assertThat(run(root, "locker/bin/locker run --at file:locks local -- printenv LOCKER_NAME"))
                .isEqualTo("local\n");
        assertThat(run(root, "locker/bin/locker server || echo $?"))
                .contains("This installation has no server")
                .endsWith("78\n");
    }

    @Test
    @Tag("slow")
    void dynamoDbNeedsItsOptionOrItsJars(@TempDir Path root) {
        String at = TestServers.shared(DynaliteLaunchConfig.PLAIN).url();
        String use = "/bin/locker run --at '" + at + "' a -- printenv LOCKER_NAME";
        run(root, UNPACK + "; \"$CHECKOUT/deploy/package\" --no-build --command-only --with-dynamodb .");
        run(root, "tar -xzf locker-command-*.tar.gz");

        assertThat(run(root, "opt/locker" + use + " || test $? = 78"))
                .contains("dependency=io.locker:locker-dynamodb", "--with-dynamodb");
        assertThat(run(root, "locker" + use)).isEqualTo("a\n");
        run(root, "cp \"$CHECKOUT\"/cli/target/lib/dynamodb/*.jar opt/locker/lib/locker/drivers");
        assertThat(run(root, "opt/locker" + use)).isEqualTo("a\n");
    }

    @Test
    @Tag("slow")
    void anotherBuildWithOldDatesGetsANewCache(@TempDir Path root) {
        String start = "; opt/locker/bin/locker --version; find cache -name classes -printf %T@";
        String first = run(root, UNPACK + start);

        assertThat(run(root, "true" + start)).isEqualTo(first);
        assertThat(run(root, "echo other >opt/locker/lib/locker/cli/build-id" + start))
                .isNotEqualTo(first);
    }
}

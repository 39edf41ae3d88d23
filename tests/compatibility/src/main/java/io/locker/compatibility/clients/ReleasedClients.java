package io.locker.compatibility.clients;

import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.opentest4j.TestAbortedException;

/** Lets a {@link Contender} of each version take turns on the same locks, on one backend after the other. */
final class ReleasedClients {
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final Path work;
    private final List<Version> versions;
    private int passed;
    private int failed;

    private ReleasedClients(Path work, String release) {
        this.work = work;
        versions = List.of(
                new Version(release, work.resolve(release)),
                new Version("today", Path.of("").toAbsolutePath()));
    }

    /** Takes the directory that contains the built release, the release's name, and the script's arguments. */
    public static void main(String[] args) throws IOException {
        ReleasedClients check = new ReleasedClients(Path.of(args[0]), args[1]);
        List<String> selection = List.of(args).subList(2, args.length);
        if (selection.isEmpty()) {
            check.shareOneOfEachKind();
        } else if (selection.equals(List.of("others"))) {
            check.shareTheOthers();
        } else {
            for (String address : selection) {
                check.share(address);
            }
        }
        System.out.println(check.passed + " passed, " + check.failed + " failed");
        System.exit(check.failed == 0 && check.passed > 0 ? 0 : 1);
    }

    private void shareOneOfEachKind() throws IOException {
        share("file:" + Files.createTempDirectory(work, "locks"));
        shareOn(PostgresLaunchConfig.PLAIN, "");
        shareOn(RedisLaunchConfig.PLAIN, "");
        shareOn(EtcdLaunchConfig.PLAIN, "");
        shareOn(new LockerNodeLaunchConfig(), "");
        shareOn(KafkaLaunchConfig.PLAIN, "/one?replication=1&partitions=1", "/several?replication=1&partitions=4");
    }

    private void shareTheOthers() throws IOException {
        shareOn(new MariaDbLaunchConfig(), "");
        shareOn(new H2LaunchConfig(), "");
        shareOn(ZooKeeperLaunchConfig.PLAIN, "/locks");
        shareOn(MongoLaunchConfig.PLAIN, "/locks");
        shareOn(DynaliteLaunchConfig.PLAIN, "");
        shareOn(KubernetesLaunchConfig.PLAIN, "");
        shareOn(RabbitLaunchConfig.PLAIN, "");
    }

    /** Starts a server, and shares the address that each of the endings makes of its URL. */
    private void shareOn(ServerLaunchConfig kind, String... endings) throws IOException {
        try (TestServer server = TestServers.own(kind)) {
            for (String ending : endings) {
                share(server.url() + ending);
            }
        } catch (TestAbortedException missing) {
            System.out.println("SKIPPED " + missing.getMessage());
        }
    }

    private void share(String address) throws IOException {
        String scheme = address.substring(0, address.indexOf(':') + 1);
        System.out.println("== " + scheme);
        if (contend(address)) {
            passed++;
        } else {
            failed++;
            System.out.println("[ERROR] The versions do not share their locks. scheme=" + scheme);
        }
    }

    /** Starts one contender after the other, lets all of them take turns, and returns whether all have succeeded. */
    private boolean contend(String address) throws IOException {
        Path turns = Files.createTempDirectory(work, "turns");
        List<TestProcess> contenders = new ArrayList<>();
        try {
            for (Version version : versions) {
                TestProcess contender = start(version, address, turns);
                contenders.add(contender);
                Path ready = turns.resolve("ready-" + version.name());
                Await.until(PATIENCE, "the contender is ready", () -> Files.exists(ready) || !contender.isAlive());
            }
            Files.createFile(turns.resolve("start"));
            boolean succeeded = true;
            for (TestProcess contender : contenders) {
                succeeded &= contender.exitCode(PATIENCE) == 0;
                System.out.print(contender.out());
            }
            return succeeded;
        } finally {
            contenders.forEach(TestProcess::close);
        }
    }

    private static TestProcess start(Version version, String address, Path turns) throws IOException {
        List<String> command = ChildJvm.command("-cp", version.classPath(), Contender.class.getName());
        command.addAll(List.of(address, turns.toString(), version.name()));
        return TestProcess.command(command)
                .environment("AWS_EC2_METADATA_DISABLED", "true")
                .start();
    }
}

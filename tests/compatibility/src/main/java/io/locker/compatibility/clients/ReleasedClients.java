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
    private final List<Version> versions = new ArrayList<>();
    private int passed;
    private int failed;

    private ReleasedClients(Path work, List<String> releases) {
        this.work = work;
        releases.forEach(release -> versions.add(new Version(release, work.resolve(release))));
        versions.add(new Version("today", Path.of("").toAbsolutePath()));
    }

    /** Takes the directory of the built releases, their names, the tier, and any addresses of running servers. */
    public static void main(String[] args) throws IOException {
        ReleasedClients check = new ReleasedClients(Path.of(args[0]), List.of(args[1].split(" ", -1)));
        for (String address : List.of(args).subList(3, args.length)) {
            check.share(address);
        }
        if (args.length == 3) {
            check.shareOneOfEachKind();
            if (args[2].equals("full")) {
                check.shareTheOthers();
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
        List<Version> knowing =
                versions.stream().filter(version -> version.knows(address)).toList();
        if (knowing.size() == 1) {
            System.out.println("SKIPPED No selected release has this backend. scheme=" + scheme);
            return;
        }
        System.out.println("== " + scheme);
        if (contend(address, knowing)) {
            passed++;
        } else {
            failed++;
            System.out.println("[ERROR] The versions do not share their locks. scheme=" + scheme);
        }
    }

    /** Starts one contender after the other, lets all of them take turns, and returns whether all have succeeded. */
    private boolean contend(String address, List<Version> knowing) throws IOException {
        Path turns = Files.createTempDirectory(work, "turns");
        List<TestProcess> contenders = new ArrayList<>();
        try {
            for (Version version : knowing) {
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
        command.addAll(List.of(address, turns.toString(), version.name(), Boolean.toString(mayCallAll(address))));
        return TestProcess.command(command)
                .environment("AWS_EC2_METADATA_DISABLED", "true")
                .start();
    }

    /** On Kafka with several partitions, a released client's {@code all} can deadlock with that of today's client. */
    private static boolean mayCallAll(String address) {
        return !address.startsWith("kafka") || address.matches(".*[?&]partitions=1(&.*)?");
    }
}

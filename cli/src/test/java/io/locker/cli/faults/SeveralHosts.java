package io.locker.cli.faults;

import static io.locker.cli.faults.Fault.Report.omits;
import static io.locker.cli.faults.Fault.Report.says;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.faults.Fault.Report;
import io.locker.cli.faults.Fault.Site;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.net.URI;
import java.util.Collections;
import java.util.List;

/** Addresses with several hosts. Most servers of the tests skip the disk, which is another finding of the doctor. */
final class SeveralHosts {
    private static final String SEPARATE = "FINDING +exclusion";
    private static final String WARNING = "separate servers, so clients";

    static final List<Fault> ROWS = List.of(
            new Fault(
                    "two PostgreSQL primaries",
                    site -> warned(
                            site, sharedAndOwn(site, PostgresLaunchConfig.PLAIN) + "?schema=" + UnusedPlace.newName()),
                    says("doctor", 1, SEPARATE)),
            new Fault(
                    "two writable MariaDB servers",
                    site -> warned(
                            site, sharedAndOwn(site, new MariaDbLaunchConfig()) + "?prefix=" + UnusedPlace.newName()),
                    says("doctor", 1, SEPARATE)),
            new Fault(
                    "two Redis primaries",
                    site -> warned(
                            site, sharedAndOwn(site, RedisLaunchConfig.PLAIN) + "?prefix=" + UnusedPlace.newName()),
                    says("doctor", 1, SEPARATE)),
            new Fault(
                    "sound Redis with a replica",
                    site -> {
                        TestServer primary = site.ownServer(RedisLaunchConfig.PLAIN);
                        String port = Integer.toString(primary.port());
                        return join(
                                site.ownServer(RedisLaunchConfig.PLAIN.with("--replicaof", "127.0.0.1", port))
                                        .url(),
                                primary.url());
                    },
                    omits("doctor", 1, SEPARATE),
                    omits("doctor --create", 1, SEPARATE + "|" + WARNING)),
            new Fault(
                    "two etcd clusters",
                    site -> warned(site, sharedAndOwn(site, EtcdLaunchConfig.PLAIN)),
                    says("doctor", 1, SEPARATE + ".*granted the same lock")),
            new Fault(
                    "two ZooKeeper servers",
                    site -> sharedAndOwn(site, ZooKeeperLaunchConfig.PLAIN) + "/" + UnusedPlace.newName(),
                    says("doctor", 1, SEPARATE),
                    says("doctor --create", 1, SEPARATE),
                    says("doctor", 1, SEPARATE)),
            // Each connection goes to a random server, so one run of the doctor may or may not meet both.
            new Fault(
                    "two ZooKeeper servers, of which one was used",
                    site -> {
                        String root = "/" + UnusedPlace.newName();
                        String used =
                                TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url() + root;
                        assertThat(site.commands().run(used, "run a -- true").exitCode())
                                .isZero();
                        return sharedAndOwn(site, ZooKeeperLaunchConfig.PLAIN) + root;
                    },
                    Collections.nCopies(6, says("doctor", 1, SEPARATE)).toArray(Report[]::new)),
            new Fault(
                    "sound PostgreSQL with a standby",
                    site -> {
                        TestServer primary = site.ownServer(PostgresLaunchConfig.PLAIN);
                        return join(
                                site.ownServer(PostgresLaunchConfig.PLAIN.standbyOf(primary))
                                        .url(),
                                primary.url());
                    },
                    omits("doctor", 1, SEPARATE),
                    omits("doctor --create", 1, SEPARATE + "|" + WARNING),
                    omits("doctor", 1, SEPARATE)),
            new Fault(
                    "sound MariaDB with a read-only server",
                    site -> join(
                                    site.ownServer(new MariaDbLaunchConfig("--read-only"))
                                            .url(),
                                    TestServers.shared(new MariaDbLaunchConfig())
                                            .url())
                            + "?prefix=" + UnusedPlace.newName(),
                    omits("doctor --create", 1, SEPARATE + "|" + WARNING)),
            new Fault(
                    "sound etcd cluster",
                    site -> site.closeLater(new TestCluster(EtcdLaunchConfig.cluster(3), EtcdLaunchConfig::leads))
                            .url(),
                    says("doctor", 0, "sound +exclusion"),
                    omits("doctor", 0, WARNING)),
            new Fault(
                    "sound ZooKeeper under two names",
                    site -> {
                        String url =
                                TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url();
                        return join(url, url.replace("127.0.0.1", "localhost")) + "/" + UnusedPlace.newName();
                    },
                    says("doctor --create", 0, "sound +exclusion")));

    private SeveralHosts() {}

    private static String sharedAndOwn(Site site, ServerLaunchConfig kind) {
        return join(TestServers.shared(kind).url(), site.ownServer(kind).url());
    }

    /** Returns the first address, with the host of the second one added. */
    private static String join(String first, String second) {
        String port = ":" + URI.create(first).getPort();
        return first.replace(
                port,
                port + "," + URI.create(second).getHost() + ":"
                        + URI.create(second).getPort());
    }

    /** Checks that an ordinary client warns, and returns the address. */
    private static String warned(Site site, String address) {
        assertThat(site.commands().run(address, "run a -- true").exitCode()).isZero();
        assertThat(site.commands().runUntil(address, "watch", WARNING).output()).contains(WARNING);
        return address;
    }
}

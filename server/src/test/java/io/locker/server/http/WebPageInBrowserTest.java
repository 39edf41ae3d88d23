package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.server.SecurityConfig;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import io.locker.server.tls.TlsFiles;
import io.locker.testkit.Await;
import io.locker.testsupport.browser.Chromium;
import io.locker.testsupport.server.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The lock server's page in a browser. */
@Tag("ci")
final class WebPageInBrowserTest {
    private static final String NAMES = "tbody a.lock";
    private static final String BROKEN = "tr:has(.badge.bad) [data-label=Subject]";

    @TempDir
    Path folder;

    private static SecurityConfig security(Optional<AccessFiles> access, Optional<TlsFiles> tls) {
        return new SecurityConfig(
                access,
                tls,
                Optional.empty(),
                Optional.empty(),
                new SecurityConfig.Exposure(false, Set.of(), UiSettings.Mode.BREAK, false));
    }

    private static Locker client(String address) {
        LockerOptions options = LockerOptions.defaults().withHolder("alice").withLease(Duration.ofMinutes(10));
        return Locker.open(address, options.withRequestTimeout(Await.EVENTUALLY));
    }

    @Test
    void aClientCertificateIsTheLoginOverTls() throws Exception {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder, "root");
        authority.issue("node", "node");
        authority.issue("ann", "ann");
        authority.write("rules", "allow ann acquire,break *\n");
        SecurityConfig security = security(
                Optional.of(new AccessFiles(folder.resolve("rules"), Optional.empty())),
                Optional.of(authority.files("node", ClientAuth.REQUIRE)));
        TestCertificate ann = new TestCertificate(authority.certificate("ann"), authority.key("ann"));
        String login = "?ca=" + authority.ca() + "&cert=" + ann.certificate() + "&key=" + ann.key();
        try (Chromium browser = Chromium.startWith(folder.resolve("home"), authority.ca(), ann);
                TestCluster node = TestCluster.start(folder, 1, any -> security);
                Locker alice = client("lockers://" + node.address(0).grpc() + login)) {
            Hold hold = alice.lock("orders").acquire();

            browser.open("https://" + node.address(0).http() + "/ui/");
            browser.awaitText("#connection", "ann");
            browser.click("tbody a.lock");
            browser.click("[data-action=break]");
            browser.type("#break-reason", "from the page", Keys.ENTER);

            assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BROKEN);
            browser.awaitExactly(BROKEN, "alice from the page");
            assertThat(browser.takeErrors()).isEmpty();
        }
    }

    @Test
    void aClusterShowsABreakByAnotherClientAndANodeThatIsDown() throws Exception {
        try (Chromium browser = Chromium.start();
                TestCluster cluster =
                        TestCluster.start(folder, 3, any -> security(Optional.empty(), Optional.empty()));
                Locker alice = client(cluster.uri())) {
            alice.lock("orders").acquire();
            int leader = cluster.leader();
            browser.open("http://" + cluster.address((leader + 1) % 3).http() + "/ui/#/lock?name=orders");
            browser.awaitText("[data-key=holders]", "alice");

            alice.lock("orders").breakHolds("from elsewhere");
            browser.awaitExactly(".summary .badge", "free");
            browser.awaitExactly(BROKEN, "alice from elsewhere");
            assertThat(browser.texts("[data-key=events] .badge")).doesNotContain("ended, cause unknown");

            cluster.stop((leader + 2) % 3);
            browser.awaitText(".banner[data-key=nodes]", "1 of 3 nodes unhealthy.");
            browser.click(".banner[data-key=nodes] a");
            Await.until(
                    "the three roles",
                    () -> browser.texts("[data-label=Role]").containsAll(List.of("leader", "follower", "unreachable")));

            cluster.start((leader + 2) % 3);
            browser.awaitExactly("[data-label=Health]", "healthy", "healthy", "healthy");
            browser.awaitExactly(".banner");
        }
    }

    @Test
    void theAdviceForARevokedTokenIsThatOfTheServer() throws Exception {
        String token = "ann-0123456789012345678901234567890123456789";
        String other = TestTokens.line(new Principal("bob"), "bob-0123456789012345678901234567890123456789");
        Path rules = Files.writeString(folder.resolve("rules"), "allow ann inspect *\n");
        Path tokens =
                Files.write(folder.resolve("tokens"), List.of(other, TestTokens.line(new Principal("ann"), token)));
        SecurityConfig security = security(Optional.of(new AccessFiles(rules, Optional.of(tokens))), Optional.empty());
        try (Chromium browser = Chromium.start();
                TestCluster node = TestCluster.start(folder, 1, any -> security)) {
            browser.open("http://" + node.address(0).http() + "/ui/#token=" + token);
            browser.awaitText("#connection", "ann");

            Files.write(tokens, List.of(other));

            browser.awaitText(".banner[data-key=login]", "Ask the administrator of the lock server");
            assertThat(browser.texts(".banner").getFirst()).doesNotContain("locker ui");
        }
    }

    @Test
    void theTimelineOutlastsAChangeOfTheLeader() throws Exception {
        try (Chromium browser = Chromium.start();
                TestCluster cluster =
                        TestCluster.start(folder, 3, any -> security(Optional.empty(), Optional.empty()));
                Locker alice = client(cluster.uri())) {
            int leader = cluster.leader();
            browser.open("http://" + cluster.address((leader + 1) % 3).http() + "/ui/");
            browser.awaitExactly(".empty strong", "No locks.");
            alice.lock("orders").acquire();
            browser.awaitExactly(NAMES, "orders");
            awaitRead(browser, "timeline");

            cluster.stop(leader);
            browser.awaitText(".banner[data-key=nodes]", "1 of 3 nodes unhealthy.");
            browser.awaitExactly(".state", "Live");
            alice.lock("invoices").acquire();
            browser.awaitExactly(NAMES, "invoices", "orders");
            browser.click("#views a[href='#/timeline']");

            browser.awaitExactly("[aria-label=Events] " + NAMES, "invoices", "orders");
            browser.type("#search", "ORD");
            browser.awaitExactly(NAMES, "orders");
            assertThat(browser.takeErrors()).isEmpty();
        }
    }

    @Test
    void aFollowerShowsTheLastKnownLocksWithoutAMajority() throws Exception {
        try (Chromium browser = Chromium.start();
                TestCluster cluster =
                        TestCluster.start(folder, 3, any -> security(Optional.empty(), Optional.empty()));
                Locker alice = client(cluster.uri())) {
            alice.lock("orders").acquire();
            int leader = cluster.leader();
            int viewed = (leader + 1) % 3;
            browser.open("http://" + cluster.address(viewed).http() + "/ui/");
            browser.awaitExactly(NAMES, "orders");
            awaitRead(browser, "clients");

            cluster.stop((leader + 2) % 3);
            cluster.stop(leader);

            browser.awaitText(".banner[data-key=unavailable]", "responding=1 members=3");
            browser.awaitText(".banner[data-key=nodes]", "2 of 3 nodes unhealthy.");
            assertThat(browser.texts(".banner[data-key=unavailable]").getFirst())
                    .contains("The page shows what was true");
            assertThat(browser.texts(".stale " + NAMES)).containsExactly("orders");
            browser.click("#views a[href='#/clients']");
            browser.awaitExactly(".stale tbody strong", "alice");

            cluster.start(leader);
            browser.awaitExactly(".state", "Live");
            assertThat(browser.takeErrors()).isEmpty();
        }
    }

    /** Waits until the page has had an answer to a request for a route that it sent after this call began. */
    private static void awaitRead(Chromium browser, String route) {
        browser.evaluate("performance.clearResourceTimings(); window.since = performance.now()");
        Await.until("a read of " + route, () -> browser.evaluate("""
                        const reads = performance.getEntriesByType('resource').filter(read => read.startTime > since);
                        const read = reads.find(each => each.name.includes(`/api/${arguments[0]}?`));
                        return !!read && reads.some(next => next.startTime > read.responseEnd);
                        """, route).equals("true"));
    }
}

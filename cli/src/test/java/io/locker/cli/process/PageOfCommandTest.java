package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.browser.Chromium;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.VirtualNetwork;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.openqa.selenium.Keys;

/** The page of {@code locker ui} in a browser, beside the other commands. */
@Tag("ci")
@Execution(ExecutionMode.SAME_THREAD)
final class PageOfCommandTest extends CommandTest {
    private static final String NAMES = "tbody a.lock";
    private static final String BROKEN = "tr:has(.badge.bad) [data-label=Subject]";

    private static Chromium browser;

    private String address = "";

    @BeforeAll
    static void startBrowser() throws IOException {
        browser = Chromium.start();
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @Override
    String at() {
        return address.isEmpty() ? super.at() : address;
    }

    private Locker client(String name) {
        LockerOptions options = LockerOptions.defaults().withHolder(name).withLease(Duration.ofMinutes(10));
        return Locker.open(at(), options.withRequestTimeout(Await.EVENTUALLY));
    }

    private TestProcess patiently(List<String> prefix, String... words) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(Installation.shared().command());
        command.addAll(List.of(words));
        return start(command, Map.of("LOCKER_REQUEST_TIMEOUT", "30s"), Redirect.from(new File("/dev/null")));
    }

    private static String urlOf(TestProcess ui) {
        Await.until(FILLS_CACHE, "the URL, or the end", () -> ui.out().contains("\n") || !ui.isAlive());
        assertThat(ui.out()).as(ui::err).contains("#token=");
        return ui.out().strip();
    }

    private TestProcess openPage() {
        TestProcess ui = patiently(List.of(), "ui", "--listen", "0", "--allow-break");
        browser.open(urlOf(ui));
        return ui;
    }

    private TestProcess succeed(String... words) {
        TestProcess command = patiently(List.of(), words);
        assertThat(command.exitCode()).as(command::err).isZero();
        return command;
    }

    @Test
    void thePageOfAFrozenServerIsStale() throws Exception {
        try (Locker alice = client("alice")) {
            alice.lock("orders").acquire();
            TestProcess ui = openPage();
            browser.awaitExactly(NAMES, "orders");

            ui.signal("STOP");
            browser.awaitExactly(".state", "Stale");
            browser.awaitText(".banner", "The page shows what was true");
            assertThat(browser.texts(".stale " + NAMES)).containsExactly("orders");

            ui.signal("CONT");
            browser.awaitExactly(".state", "Live");
            browser.awaitExactly(".banner, .stale");
        }
    }

    @Test
    void aJobThatRunsByHandIsRunningEverywhere() throws Exception {
        try (Locker alice = client("alice")) {
            alice.job("backup").runOncePer(Duration.ofDays(1), hold -> {});
            hold("backup");

            openPage();
            browser.click("#views a[href='#/jobs']");

            browser.awaitExactly("tbody .badge", "running");
            assertThat(succeed("jobs").out()).startsWith("backup  running").contains("not recorded", "last success");
            assertThat(succeed("jobs", "--json", "--check", "backup").out()).contains("\"state\":\"running\"");
            assertThat(succeed("top").out()).contains("RUNNING job backup: running");
        }
    }

    @Test
    void theHistoryShowsWhyTheHoldOfAFrozenClientWasBroken() {
        TestProcess holder = run("--ttl", "10m", "stuck", "--", "sh", "-c", "echo held; exec sleep 300")
                .awaitOut("held");
        openPage();
        browser.click(NAMES);
        browser.awaitText("[data-key=holders]", ":" + holder.pid());
        freeze(holder);

        succeed("unlock", "--force", "--reason", "it hangs", "stuck");

        browser.awaitText(BROKEN, "it hangs");
        assertThat(browser.texts("[data-key=events] .badge")).containsExactly("broken");
    }

    @Test
    void unlockWithATokenSaysThatAllHoldsEnd() throws Exception {
        try (Locker alice = client("alice");
                Locker bob = client("bob")) {
            Hold named = alice.semaphore("pool", 2).acquire(1);
            bob.semaphore("pool", 2).acquire(1);

            TestProcess unlock = succeed("unlock", "--force", "--reason", "r", "--token", "" + named.token(), "pool");

            assertThat(unlock.err()).contains("All holds have ended, whatever their tokens. holds=2");
        }
    }

    @Test
    void aNodeThatIsDownIsUnreachableInPlainWords() {
        address = "locker://127.0.0.1:" + TestServers.freePort();
        browser.open(urlOf(locker("ui", "--listen", "0")));
        browser.awaitText(".banner[data-key=unavailable]", "The backend is unavailable.");

        browser.click(".banner[data-key=nodes] a");

        browser.awaitExactly("[data-label=Role]", "unreachable");
        browser.awaitExactly("tbody .note", "The node refuses connections; it is stopped, or still starting.");
    }

    @Test
    void thePageWorksOnAVersionedStore() throws Exception {
        address = TestServers.shared(MongoLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID();
        try (Locker alice = client("alice");
                Locker bob = client("bob")) {
            showAndBreak(browser, alice, bob, this::openPage);
        }
    }

    @Test
    void thePageWorksOnALogAndSeesEveryBreak() throws Exception {
        address = TestServers.shared(KafkaLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID()
                + "?replication=1&partitions=2";
        try (Locker alice = client("alice");
                Locker bob = client("bob")) {
            showAndBreak(browser, alice, bob, this::openPage);

            succeed("unlock", "--force", "--reason", "from the shell", "orders");

            browser.awaitExactly(BROKEN, "bob from the shell", "alice from the page");
        }
    }

    @Test
    void thePageWorksFromAnotherMachine() throws Exception {
        try (VirtualNetwork network = VirtualNetwork.of(1);
                Chromium remote = Chromium.startIn(network, 0, directory);
                Locker alice = client("alice");
                Locker bob = client("bob")) {
            String listen = VirtualNetwork.address(0) + ":7430";
            showAndBreak(remote, alice, bob, () -> {
                TestProcess ui = patiently(network.on(0), "ui", "--listen", listen, "--allow-break");
                String url = urlOf(ui);
                assertThat(url).startsWith("http://" + listen + "/#token=");
                assertThat(ui.err()).contains("unencrypted");
                remote.open("http://" + listen + "/");
                remote.awaitText(".banner[data-key=login]", "This page requires a login.");
                remote.open(url);
            });
        }
    }

    /** Follows a contended lock on the page, and breaks it there, so that the waiter gets it. */
    private static void showAndBreak(Chromium tab, Locker holder, Locker waiter, Runnable openPage) throws Exception {
        Hold hold = holder.lock("orders").acquire();
        var unusedWait = waiter.lock("orders").acquireAsync();
        openPage.run();
        tab.click(NAMES);
        tab.awaitExactly("[data-key=holders] a.client", "alice");
        tab.awaitExactly("[data-key=queue] a.client", "bob");
        tab.awaitExactly(".state", "Live");

        tab.click("[data-action=break]");
        tab.type("#break-reason", "from the page", Keys.ENTER);

        assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BROKEN);
        tab.awaitExactly("[data-key=holders] a.client", "bob");
        tab.awaitExactly(BROKEN, "alice from the page");
        assertThat(tab.takeErrors())
                .as("errors, except that a browser ignores one header over plain HTTP beyond loopback")
                .allMatch(error -> error.contains("Cross-Origin-Opener-Policy header has been ignored"));
    }
}

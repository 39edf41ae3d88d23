package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.ui.model.ClusterMonitor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page says what happened in the viewer's terms, and claims no more than it knows. */
final class WordsInBrowserTest extends BrowserTest {
    @Test
    void aBreakThatLeftNoTraceIsNotCalledANormalEnd() throws Exception {
        page.forgetsBreaks = true;
        Hold hold = page.client("alice").lock("orders").acquire();
        open("#/lock?name=orders");
        browser.awaitText("[data-key=holders]", "alice");

        page.client("operator").lock("orders").breakHolds("it hangs");
        Await.loss(hold);

        browser.awaitExactly("[data-key=events] .badge", "ended, cause unknown");
    }

    @Test
    void theDeathOfTheLeaderIsOneNodeDownAndAnElection() {
        ClusterMonitor.Numbers numbers = new ClusterMonitor.Numbers(3, null, 0, 0, 3);
        page.nodes = List.of(
                new ClusterMonitor.Node("node-a", "follows", false, numbers, null),
                ServedPage.UNREACHABLE,
                new ClusterMonitor.Node("node-c", "no-leader", false, numbers, null));

        open("#/nodes");

        browser.awaitText(".banner[data-key=nodes]", "1 of 3 nodes down, and an election is under way.");
        browser.awaitExactly(".state", "Electing a leader");
        browser.awaitExactly("[data-label=Health]", "unknown", "unhealthy", "unknown");
    }

    @Test
    void theLockOfAnElectionShowsTheLeaderAndItsValue() throws Exception {
        page.client("alice")
                .election("scheduler")
                .join("first")
                .awaitLeadership(Await.EVENTUALLY)
                .orElseThrow()
                .publish("10.0.0.7:8080");

        open("#/lock?name=scheduler");

        browser.awaitExactly("[data-key=Leader] dd", "first alice");
        browser.awaitExactly("[data-key=Publishes] dd", "10.0.0.7:8080");
        assertThat(browser.texts("#content").getFirst()).doesNotContain("election/1", "U+000A");
    }

    @Test
    void theInternalLocksOfAJobAreInNoList() throws Exception {
        Locker alice = page.client("alice");
        open("#/timeline");
        browser.awaitExactly(".state", "Live");

        for (String record : List.of("runs", "ticks", "interval", "schedule")) {
            alice.lock("report~" + record).acquire(AcquireOptions.defaults().purpose("job history"));
        }
        alice.lock("report~application")
                .shared()
                .acquire(AcquireOptions.defaults().purpose("shop class=Shop"));
        alice.lock("report~weekly").acquire();

        browser.awaitText(NAMES, "report~weekly");
        assertThat(browser.texts(NAMES)).containsExactly("report~weekly");
        browser.click("#views a[href='#/locks']");
        browser.awaitExactly("[aria-label=Locks] " + NAMES, "report~weekly");
    }

    @ParameterizedTest
    @ValueSource(strings = {"trains~schedule", "loan~application"})
    void aProgramsOwnLockIsShownWhateverItsNameEndsWith(String name) throws Exception {
        Locker alice = page.client("alice");
        open("#/locks");
        browser.awaitExactly(".state", "Live");

        Hold hold = alice.lock(name).shared().acquire();
        browser.awaitExactly("[aria-label=Locks] " + NAMES, name);
        browser.click("#views a[href='#/timeline']");
        hold.close();

        Await.until("the timeline has both ends", () -> browser.texts(NAMES).equals(List.of(name, name)));
    }

    @Test
    void theAgeOfTheNodesGrowsWhileTheServerIsFrozen() {
        open("#/nodes");
        browser.awaitText("#content", "Read ");

        freezeForAnHour();

        browser.awaitText("#content", "Read 1 h");
    }

    @Test
    void theAgeOfALockGrowsWhileTheServerIsFrozen() {
        open("#/lock?name=orders");
        browser.awaitText(".summary", "Read ");

        freezeForAnHour();

        browser.awaitText(".summary", "Read 1 h");
    }

    /** Leaves the page's requests without an answer, and then sets its clock forward. */
    private void freezeForAnHour() {
        browser.evaluate("window.fetch = () => new Promise(() => window.isFrozen = true)");
        Await.until(
                "a request hangs",
                () -> browser.evaluate("return window.isFrozen").equals("true"));
        browser.evaluate("const now = performance.now.bind(performance); performance.now = () => now() + 3_600_000");
    }
}

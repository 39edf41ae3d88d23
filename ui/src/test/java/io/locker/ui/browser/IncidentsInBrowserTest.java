package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The page never looks calm, or claims a fact, when it does not know. */
final class IncidentsInBrowserTest extends BrowserTest {
    private static final String CYCLES = ".tile:nth-child(5) strong";
    private static final String LISTED = "#break-hold li bdi";

    @Test
    void aBreakAsksAgainAfterMoreHoldersHaveArrived() throws Exception {
        Hold first = permit("alice");
        openBreakDialog("pool");
        browser.awaitExactly(LISTED, "alice");
        browser.awaitText("#break-hold", "All holds of this lock end.");

        permit("bob");
        permit("carol");
        browser.awaitExactly(LISTED, "alice", "bob", "carol");
        browser.type("#break-reason", "hangs", Keys.ENTER);

        browser.awaitText("#break-error", "The holders have changed, so nothing was broken.");
        assertThat(pool("alice").inspect().holders()).hasSize(3);
        browser.click("#break-submit");
        browser.awaitText("#notice", "ended 3 holds");
        assertThat(Await.loss(first).reason()).isEqualTo(Loss.Reason.BROKEN);
        browser.awaitExactly(".summary .badge:first-child", "free");
        assertThat(browser.texts("[data-key=events] .badge"))
                .filteredOn(label -> !label.equals("granted"))
                .containsExactly("broken", "broken", "broken");
    }

    @Test
    void aBreakSparesAHolderThatThePageHasNotShownYet() throws Exception {
        page.stopClock();
        permit("alice");
        openBreakDialog("pool");
        page.holdRounds();

        permit("bob");
        browser.type("#break-reason", "hangs", Keys.ENTER);

        browser.awaitText("#break-error", "The holders have changed, so nothing was broken.");
        assertThat(browser.texts(LISTED)).containsExactly("alice");
        assertThat(pool("alice").inspect().holders()).hasSize(2);
        page.resumeRounds();
        browser.awaitExactly(LISTED, "alice", "bob");
        browser.click("#break-submit");
        browser.awaitText("#notice", "ended 2 holds");
    }

    @Test
    void aBreakAsksAgainAlsoAfterTheServerHasRefusedIt() throws Exception {
        page.stopClock();
        permit("alice");
        openBreakDialog("pool");
        page.holdRounds();
        permit("bob");
        browser.type("#break-reason", "hangs", Keys.ENTER);
        browser.awaitText("#break-error", "The holders have changed, so nothing was broken.");
        page.resumeRounds();
        browser.awaitExactly(LISTED, "alice", "bob");

        permit("carol");
        browser.awaitExactly(LISTED, "alice", "bob", "carol");
        browser.click("#break-submit");

        browser.awaitExactly("#break-form[aria-busy=false] #break-title", "Break this lock?");
        assertThat(pool("alice").inspect().holders()).hasSize(3);
        browser.click("#break-submit");
        browser.awaitText("#notice", "ended 3 holds");
    }

    @Test
    void aDoubleClickDoesNotBreakTheNextHolder() throws Exception {
        Hold first = page.client("alice").lock("job").acquire();
        openBreakDialog("job");
        browser.type("#break-reason", "hangs");
        first.close();
        Hold second = page.client("bob").lock("job").acquire();
        browser.awaitExactly(LISTED, "bob");

        // The second click follows the question at once, however slow the machine is.
        String isBreaking = browser.evaluate("""
                const form = document.getElementById('break-form');
                const button = document.getElementById('break-submit');
                return new Promise(resolve => {
                    const question = new MutationObserver(() => {
                        if (form.ariaBusy === 'false') {
                            question.disconnect();
                            button.click();
                            resolve(form.ariaBusy);
                        }
                    });
                    question.observe(form, { attributes: true });
                    button.click();
                });
                """);

        assertThat(isBreaking).isEqualTo("false");
        browser.awaitText("#break-error", "The holders have changed, so nothing was broken.");
        assertThat(page.client("bob").lock("job").inspect().holders()).hasSize(1);
        browser.click("#break-submit");
        assertThat(Await.loss(second).reason()).isEqualTo(Loss.Reason.BROKEN);
    }

    private DistributedSemaphore pool(String client) {
        return page.client(client).semaphore("pool", 3);
    }

    private Hold permit(String client) throws InterruptedException {
        return pool(client).acquire(1);
    }

    private void openBreakDialog(String name) {
        open("#/lock?name=" + name);
        browser.click(BREAK);
        browser.awaitText("#break-hold", name);
    }

    @Test
    void thePageIsCheckingUntilItKnowsAndThenRemembers() throws Exception {
        page.stopClock();
        deadlock("alice", "x", "y");
        page.client("carol").lock("scheduler").acquire();
        var unusedCandidate = page.client("dave").election("scheduler").join("dave");
        awaitWaiters(1, "x", "y", "scheduler");

        open("");
        browser.awaitExactly(CYCLES, "Checking");
        browser.awaitExactly(".state", "Checking");
        browser.awaitText(".banner[data-key=checking]", "elections without a leader");

        page.skip(Duration.ofSeconds(6));
        awaitBothAlarms();

        browser.open("about:blank");
        page.awaitPause();
        open("");
        awaitBothAlarms();
    }

    private void awaitBothAlarms() {
        browser.awaitExactly(CYCLES, "1");
        browser.awaitText(".banner[data-key=leaderless]", "1 election without a leader.");
        browser.awaitExactly(".state", "Live");
    }

    private void awaitWaiters(int count, String... names) {
        for (String name : names) {
            Await.until(
                    "the waiters for " + name,
                    () -> page.client("alice").lock(name).inspect().waiters().size() == count);
        }
    }

    @Test
    void aViewerWhoComesDuringAnOutageSeesTheLastKnownLocks() throws Exception {
        page.client("alice").lock("before").acquire();
        open("");
        browser.awaitExactly(NAMES, "before");
        browser.open("about:blank");
        page.awaitPause();

        page.isDown = true;
        page.skip(Duration.ofDays(2));
        open("");

        browser.awaitText(".banner[data-key=unavailable]", "The page shows what was true 2 d");
        assertThat(browser.texts(".stale " + NAMES)).containsExactly("before");
        assertThat(browser.texts("[data-label='Held for']")).noneMatch(held -> held.contains(" d"));
    }

    @Test
    void anUnhealthyNodeRaisesAnAlarmInEveryView() {
        open("");
        browser.awaitExactly(".state", "Live");
        browser.awaitExactly(".banner");

        page.nodes = List.of(ServedPage.LEADER, ServedPage.UNREACHABLE);

        for (String view : "locks blocking clients elections shards jobs timeline nodes".split(" ", -1)) {
            browser.click("#views a[href='#/" + view + "']");
            browser.awaitText("#views [aria-current][href='#/" + view + "']", "");
            browser.awaitText(".banner[data-key=nodes]", "1 of 2 nodes unhealthy.");
        }
        browser.awaitExactly("[data-label=Role]", "leader", "unreachable");
    }

    @Test
    void theWorstBlockersOfAllWaitsAreShownAndTheRestCounted() throws Exception {
        for (int i = 0; i < 52; i++) {
            block("holder-" + i, "a/" + i, 10);
        }
        for (int i = 0; i < 3; i++) {
            block("worst", "z/" + i, 9);
        }

        open("#/blocking");

        browser.awaitExactly(".cards .card:first-child h2", "worst blocks 9 clients in 27 waits");
        browser.awaitText(".cards .card:first-child", "and 17 more");
        browser.awaitText("[data-key=omitted]", "Not shown: 3 blockers.");
    }

    private void block(String holder, String name, int waiters) throws InterruptedException {
        page.client(holder).lock(name).acquire();
        for (int i = 0; i < waiters; i++) {
            var unusedWait = page.client("waiter-" + i).lock(name).acquireAsync();
        }
        awaitWaiters(waiters, name);
    }

    @Test
    void theOrderOfWaitsIsClaimedOnlyIfItIsKnown() throws Exception {
        page.stopClock();
        Hold first = page.client("bob").lock("b").acquire();
        var unusedWait = page.client("carol").lock("b").acquireAsync().thenAccept(Hold::close);
        awaitWaiters(1, "b");
        block("bob", "c", 1);
        open("");
        browser.awaitText("[data-key=order]", "It is not known which wait is the longest");
        assertThat(browser.texts("#subtitle").get(0)).doesNotContain("longest");

        first.close();
        browser.awaitExactly(NAMES, "c");
        page.skip(Duration.ofSeconds(1));
        block("bob", "a", 1);

        browser.awaitExactly("[data-key=order]", "The longest wait is first.");
        browser.awaitExactly(NAMES, "c", "a");
    }

    @Test
    void allLocksOfAClientAreOnlyThoseOfThatClient() throws Exception {
        String[] own = IntStream.range(0, 7).mapToObj(i -> "own/" + i).toArray(String[]::new);
        for (String name : own) {
            page.client("web-1").lock(name).acquire();
        }
        page.client("web-10").lock("other").acquire();
        var unusedWait = page.client("web-1").lock("other").acquireAsync();
        awaitWaiters(1, "other");
        open("#/clients");

        browser.click("[data-label=Holds] a:not(.lock)");

        browser.awaitText(".scope", "Held by web-1");
        browser.awaitExactly(NAMES, own);
    }

    @Test
    void aSearchIgnoresBlanksAndFindsWhatTheRowsShow() throws Exception {
        Locker alice = page.client("alice");
        alice.lock("orders").acquire();
        alice.shards("mail", 1).join("postman", new IdleMember());
        alice.shards("print", 1).join("typesetter", new IdleMember());
        alice.job("backup").runOncePer(Duration.ofDays(1), hold -> {});
        recordFailedRun(alice, "report");
        permit("bob");
        openBreakDialog("pool");
        browser.type("#break-reason", "out of memory", Keys.ENTER);
        browser.awaitText("#notice", "Broke pool");

        search("locks", " orders ", NAMES, "orders");
        search("timeline", "of memory", "tbody .badge", "broken");
        search("timeline", "observing began", "tbody .badge", "observing began");
        search("shards", "postman", ".card h2 code", "mail");
        search("jobs", "failed", NAMES, "report");
        search("jobs", "succeeded", NAMES, "backup");
        search("clients", "orders", "tbody strong", "alice");
        search("jobs", "failing", NAMES, "report");
    }

    private void search(String view, String text, String selector, String found) {
        browser.click("#views a[href='#/" + view + "']");
        Await.until(
                "an empty search in " + view,
                () -> browser.evaluate("return search.value").isEmpty());
        browser.type("#search", text);
        browser.awaitExactly(selector, found);
    }

    @Test
    void aRefusedTokenInTheUrlIsReported() {
        browser.open(page.server().url() + "#token=wrong");
        browser.awaitText(".banner[data-key=login]", "The server refused the login token.");
        browser.awaitText(".banner[data-key=login]", "locker ui prints a new one");

        browser.click(LOG_IN);
        browser.type("#login-token", page.server().token(), Keys.ENTER);

        browser.awaitExactly(".state", "Live");
        browser.awaitExactly(".banner");
    }

    @Test
    void anOpenDialogOffersTheLoginAfterARestart() throws Exception {
        Hold hold = permit("alice");
        openBreakDialog("pool");
        browser.type("#break-reason", "hangs");

        page.restart();
        browser.awaitText("#break-dialog .banner", "The server refused the login token.");
        browser.click("#break-submit");
        browser.awaitText("#break-error", "nothing was broken. Log in");
        browser.click("#break-dialog " + LOG_IN);
        browser.type("#login-token", page.server().token(), Keys.ENTER);
        browser.awaitExactly("#break-dialog .banner, #login-dialog");
        browser.click("#break-submit");

        assertThat(Await.loss(hold).toString()).contains("hangs");
    }
}

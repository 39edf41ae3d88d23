package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The views and controls of the page. */
final class PageInBrowserTest extends BrowserTest {
    private static final String MARKUP = "<img src=icon.svg id=planted>\"'&amp;#?=%+</td>";

    @Test
    void theListFollowsTheLocksAndKeepsTheFocus() throws Exception {
        open("");
        browser.awaitExactly(".empty strong", "No locks.");
        Hold quiet = page.client("alice").lock("a").acquire();
        Hold wanted = page.client("alice").lock("b").acquire();
        browser.awaitExactly(NAMES, "a", "b");
        browser.evaluate("document.querySelector('tr[data-key=b] a.lock').focus()");

        Future<Hold> waiting = page.client("bob").lock("b").acquireAsync();
        browser.awaitExactly(NAMES, "b", "a");
        browser.press(Keys.ENTER);
        browser.awaitExactly("h1", "b");
        browser.awaitText("[data-key=holders]", wanted.token().toString());
        browser.awaitExactly("[data-key=holders] .badge", "alive");
        browser.awaitExactly("[data-key=queue] a.client", "bob");

        wanted.close();
        quiet.close();
        browser.awaitText("[data-key=holders]", Await.get(waiting).token().toString());
        browser.awaitExactly("[data-key=queue]");
        browser.click("#views a[href='#/locks']");
        browser.awaitExactly(NAMES, "b");
    }

    @Test
    void searchAndPagesReachEveryLock() throws Exception {
        for (int i = 100; i < 151; i++) {
            page.client("alice").lock("order/" + i).acquire();
        }
        open("");
        browser.awaitText(".pager", "1 to 50 of 51");
        browser.click(".pager [data-key=Next]");
        browser.awaitExactly(NAMES, "order/150");

        browser.press("/", "R/107");
        browser.awaitExactly(NAMES, "order/107");
        assertThat(browser.url()).endsWith("#/locks?q=R%2F107");
        browser.press("x");
        browser.awaitExactly(".empty strong", "No locks match the search.");
    }

    @Test
    void aDeadlockIsMarkedUntilItEnds() throws Exception {
        Hold first = deadlock("alice", "x", "y");
        page.client("carol").lock("z").acquire();
        var unusedWait = page.client("dave").lock("z").acquireAsync();
        open("");
        browser.awaitExactly("tr[data-key=x] .badge, tr[data-key=y] .badge", "in a cycle", "in a cycle");
        assertThat(browser.texts("tr[data-key=z] .badge")).isEmpty();
        browser.awaitText("#views", "1 cycle");

        browser.click("#views a[href='#/blocking']");
        browser.awaitExactly(".cycle h2", "Possible deadlock");
        assertThat(browser.texts(".cycle li > :last-child"))
                .containsExactlyInAnyOrder("alice waits for y, held by bob", "bob waits for x, held by alice");
        assertThat(browser.texts(".ring .name")).containsExactlyInAnyOrder("alice", "bob");
        browser.awaitText(".cards h2", "carol blocks 1 client");
        browser.awaitText("[data-key=unseen]", "clients that poll");

        first.close();
        browser.awaitExactly(".cycle");
    }

    @Test
    void columnsSortAndPrefixesGroup() throws Exception {
        for (String name : List.of("mail", "orders/eu/1", "orders/eu/2", "orders/us/1")) {
            page.client("alice").lock(name).acquire();
        }
        var unusedWait = page.client("bob").lock("orders/eu/2").acquireAsync();
        open("");
        browser.awaitExactly(NAMES, "orders/eu/2", "mail", "orders/eu/1", "orders/us/1");

        browser.click("th:first-child a");
        browser.awaitExactly("th[aria-sort=ascending]", "Lock");
        browser.awaitExactly(NAMES, "mail", "orders/eu/1", "orders/eu/2", "orders/us/1");
        browser.press(Keys.ENTER);
        browser.awaitExactly("th[aria-sort=descending]", "Lock");
        browser.awaitExactly(NAMES, "orders/us/1", "orders/eu/2", "orders/eu/1", "mail");

        browser.click("[data-key=group]");
        browser.awaitExactly(NAMES, "orders/*", "mail");
        assertThat(browser.texts("[data-label=Locks]")).containsExactly("3", "1");
        browser.click(NAMES);
        browser.awaitExactly(NAMES, "orders/eu/2", "orders/eu/1", "orders/us/1");
        browser.click("[data-key=group]");
        browser.awaitExactly(NAMES, "orders/eu/*", "orders/us/*");
    }

    @Test
    void theChartRemembersWaitersAndSaysSoInWords() throws Exception {
        Hold hold = page.client("alice").lock("a").acquire();
        var unusedFirst = page.client("bob").lock("a").acquireAsync().thenAccept(Hold::close);
        var unusedSecond = page.client("carol").lock("a").acquireAsync().thenAccept(Hold::close);
        open("");
        browser.awaitText(".chart figcaption", "Peak of 2");

        hold.close();
        browser.awaitExactly(".empty strong", "No locks.");

        assertThat(browser.evaluate("return document.querySelector('.chart [role=img]').ariaLabel"))
                .contains("Waiters in the last", "Peak of 2");
        assertThat(browser.evaluate("return document.querySelector('.chart .line').getBBox().width > 0"))
                .isEqualTo("true");
    }

    @Test
    void anElectionThatLosesItsLastCandidateRaisesAnAlarm() throws Exception {
        Candidate only = page.client("alice").election("scheduler").join("first");
        open("");
        browser.awaitExactly("tbody .badge", "election");

        only.close();
        browser.awaitText(".banner[data-key=leaderless]", "1 election without a leader.");
        browser.click(".banner a");
        browser.awaitExactly(".leaderless h2 .badge", "no leader");

        var _ = page.client("bob").election("scheduler").join("second");
        browser.awaitExactly(".leaderless, #views .bad");
    }

    @Test
    void thePageSaysThatTheLeaderSendsNoData() throws Exception {
        try (FollowerWithoutData follower = new FollowerWithoutData()) {
            browser.open(follower.url());
            browser.awaitText(".banner[data-key=leader]", "status=404");
            follower.status = 307;
            browser.awaitText(".banner[data-key=leader]", "redirected");
        }
    }

    @Test
    void aBreakNeedsALoginAndAReason() throws Exception {
        Hold hold = page.client("alice").lock("stuck").acquire();
        Future<Hold> next = page.client("bob").lock("stuck").acquireAsync();
        browser.open(page.server().url() + "#/lock?name=stuck");
        browser.click(LOG_IN);
        browser.type("#login-token", "wrong", Keys.ENTER);
        browser.awaitText("#login-error", "The server refused this token.");
        browser.type(
                "#login-token", Keys.chord(Keys.CONTROL, "a"), page.server().token(), Keys.ENTER);
        browser.click(BREAK);

        browser.awaitText("#break-hold", hold.token().toString());
        browser.type("#break-reason", Keys.ENTER);
        assertThat(browser.texts("#break-form:invalid")).hasSize(1);
        browser.type("#break-reason", "hangs & waits", Keys.ENTER);

        browser.awaitText("#notice", "Broke stuck");
        assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BROKEN);
        browser.awaitText("[data-key=holders]", Await.get(next).token().toString());
        browser.awaitText("[data-key=events]", "alice hangs & waits");
    }

    @Test
    void aBreakDoesNotEndAHoldThatBeganAfterTheDialogOpened() throws Exception {
        Hold first = page.client("alice").lock("job").acquire();
        browser.open(page.server().loginUrl().toString());
        browser.click(NAMES);
        assertThat(browser.url()).doesNotContain(page.server().token());
        browser.click(BREAK);
        browser.awaitText("#break-hold", "alice");

        first.close();
        Hold second = page.client("bob").lock("job").acquire();
        browser.awaitText("[data-key=holders]", "bob");
        browser.type("#break-reason", "too late", Keys.ENTER);

        browser.awaitText("#break-error", "nothing was broken");
        assertThat(page.client("bob").lock("job").inspect().holders())
                .singleElement()
                .satisfies(holder -> assertThat(holder.token()).isEqualTo(second.token()));
    }

    @Test
    void aReadOnlyPageOffersNoBreakAndDropsAWrongToken() throws Exception {
        page.close();
        page = new ServedPage(false);
        page.client("alice").lock("a").acquire();
        browser.open(page.server().url() + "#token=of-an-earlier-start");
        browser.click(LOG_IN);
        browser.type("#login-token", page.server().token(), Keys.ENTER);
        browser.click(NAMES);

        browser.awaitText("[data-key=holders]", "alice");
        browser.awaitText("#connection", "Read-only");
        assertThat(browser.texts(BREAK)).isEmpty();
    }

    @Test
    void namesFullOfMarkupStayTextInEveryView() throws Exception {
        Locker client = page.client(MARKUP);
        browser.open(page.server().loginUrl().toString());
        browser.awaitExactly(".empty strong", "No locks.");
        deadlock(MARKUP, MARKUP, "y" + "-long".repeat(30));
        client.election("e" + MARKUP).join(MARKUP);
        client.shards("s" + MARKUP, 2).join(MARKUP, new IdleMember());
        recordFailedRun(client, "j" + MARKUP);
        client.lock("r").acquire(AcquireOptions.defaults().purpose("a\u202Eb"));
        browser.awaitText("tr[data-key=r]", "aU+202Eb");
        browser.awaitText("#views", "1 cycle");

        browser.resize(500);
        try {
            for (String view : List.of("blocking", "clients", "elections", "shards", "jobs", "timeline", "locks")) {
                browser.click("#views a[href='#/" + view + "']");
                browser.awaitText("#views [aria-current][href='#/" + view + "']", "");
                awaitAsText("#content");
            }
            browser.click("tr[data-key^='<img'] a.lock");
            browser.awaitExactly("h1", MARKUP);
            browser.click(BREAK);
            awaitAsText("#break-hold");
            browser.type("#break-reason", MARKUP, Keys.ENTER);
            awaitAsText("#notice");
            browser.awaitText("[data-key=events]", MARKUP + " " + MARKUP);
        } finally {
            browser.resize(1280);
        }
    }

    private void awaitAsText(String selector) {
        browser.awaitText(selector, MARKUP);
        assertThat(browser.evaluate("return document.getElementById('planted')"))
                .isEqualTo("null");
        assertThat(browser.evaluate("return document.documentElement.scrollWidth <= innerWidth"))
                .as("the page fits the window")
                .isEqualTo("true");
    }

    @Test
    void clientsElectionsShardsJobsAndNodesHaveTheirViews() throws Exception {
        page.nodes = List.of(ServedPage.LEADER, ServedPage.UNREACHABLE);
        Locker alice = page.client("alice");
        var unusedLeader = alice.election("scheduler").join("first").awaitLeadership(Await.EVENTUALLY);
        var unusedCandidate = page.client("bob").election("scheduler").join("second");
        alice.shards("mail", 2).join("w1", new IdleMember());
        page.client("carol").lock("report").acquire();
        recordFailedRun(alice, "report");

        open("#/elections");
        browser.awaitExactly(".facts dd > .row, .facts dd > div", "first alice", "second bob");
        open("#/shards");
        browser.awaitExactly(".chips code", "0", "1");
        open("#/clients?q=carol");
        browser.awaitExactly("[data-label=Holds]", "report");
        open("#/jobs");
        browser.awaitExactly("tbody .badge", "failed", "running");
        browser.awaitText(".banner[data-key=nodes]", "1 of 2 nodes unhealthy.");
        browser.click(NAMES);
        browser.awaitText("[data-key=runs]", "1 min 30 s");
        browser.click("#views a[href='#/nodes']");
        browser.awaitExactly("[data-label=Health]", "healthy", "unhealthy");
        assertThat(browser.texts("[data-label=Locks]")).containsExactly("1,200", "unknown");
    }

    @Test
    void aJobHasAPageOfItsOwnThatFitsLongNames() throws Exception {
        String name = "tenants/north-east/" + "nightlyReconciliation".repeat(4);
        String client = "order-fulfilment-service on order-fulfilment-service-7d9f8c6b54-x2k9q:1282";
        attach(name + "~runs", """
                locker runs/1 %s
                0 60000 2000 1 1838554374711552000 %s
                exception org.springframework.transaction.CannotCreateTransactionException
                0 90000 2000 0 1838546992279552000 %2$s""".formatted(name, client));
        attach(name + "~schedule", """
                locker schedule/1 %s
                clock 86400000 0
                tick 97200000 86400000
                missed 1
                miss 10800000 86400000 14400000""".formatted(name));
        attach("new~schedule", "locker schedule/1 new\nclock 0 0\ndelay 60000 7200000");

        open("#/jobs");
        browser.awaitExactly("tbody .badge", "failed", "not run yet");
        browser.awaitExactly("td[data-label='Next run']", "1970-01-02 08:30:00", "1970-01-01 07:30:00");
        assertCellsFit();
        browser.click(NAMES);

        browser.awaitExactly(".summary .badge", "failed");
        browser.awaitText("#views [aria-current]", "Jobs");
        browser.awaitText(".summary", " ago in " + client + "; 1 missed tick, at 1970-01-01 08:30:00");
        browser.awaitText("[data-key='Next run']", "1970-01-02 08:30:00");
        assertCellsFit();
    }

    private void assertCellsFit() {
        for (int width : List.of(500, 920, 1280)) {
            browser.resize(width);
            assertThat(browser.evaluate("""
                            return [...document.querySelectorAll('td, html')]
                                .filter(box => box.scrollWidth > box.clientWidth + 1)
                                .map(box => box.textContent);
                            """))
                    .as("overflows at %d pixels", width)
                    .isEqualTo("[]");
        }
    }

    @Test
    void theRecordOfASuccessIsNotShownAsAValue() throws Exception {
        page.client("alice").job("report").runOncePer(Duration.ofDays(1), hold -> {});
        attach("without-history", "locker run succeeded, started at 2026-03-01T03:00:00Z");

        open("#/jobs");
        browser.awaitExactly(NAMES, "report");
        browser.click(NAMES);
        browser.awaitExactly(".summary .badge", "succeeded");
        assertThat(browser.texts("[data-key=value]")).isEmpty();

        open("#/lock?name=without-history");
        browser.awaitText("[data-key=success]", "Ended");
        assertThat(browser.texts("[data-key=value]")).isEmpty();
    }

    private void attach(String lock, String value) throws InterruptedException {
        try (Hold hold = page.client("alice").lock(lock).acquire()) {
            hold.attach(value, Duration.ofDays(1));
        }
    }

    @Test
    void anOutageIsShownWithTheLastKnownLocksUntilItEnds() throws Exception {
        Hold before = page.client("alice").lock("before").acquire();
        open("");
        browser.awaitExactly(NAMES, "before");

        page.isDown = true;
        browser.awaitText(".banner[data-key=unavailable]", "The <b>planted</b> outage is on.");
        before.close();
        page.client("alice").lock("after").acquire();
        browser.awaitExactly(".state", "Backend unavailable");
        assertThat(browser.texts(".stale " + NAMES)).containsExactly("before");
        assertThat(browser.texts("body").get(0)).doesNotContain("0 locks", "so far");

        page.isDown = false;
        browser.awaitExactly(NAMES, "after");
        browser.awaitExactly(".banner, .stale");
        open("#/timeline");
        browser.awaitText("tbody", "backend recovered");

        page.server().close();
        browser.awaitExactly(".state", "Disconnected");
        assertThat(browser.texts(".banner[data-key=disconnected]")).hasSize(1);
    }

    @Test
    void thePageSaysWhenItHasNotReadAllLocks() {
        page.isDown = true;
        page.isEndless = true;
        open("");
        browser.awaitExactly(".empty strong", "Nothing has been read yet.");
        assertThat(browser.texts(".tile strong")).containsOnly("–");

        page.isDown = false;
        browser.awaitText(".banner[data-key=partial]", "so far, up to free/");
        browser.awaitExactly(".empty strong", "No locks in what has been read so far.");

        page.isEndless = false;
        browser.awaitExactly(".empty strong", "No locks.");
        browser.awaitExactly(".banner[data-key=partial]");
    }
}

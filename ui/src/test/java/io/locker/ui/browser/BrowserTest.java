package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.testkit.Await;
import io.locker.testsupport.browser.Chromium;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests of the page in one shared browser. Each has its own server and locks, and must cause no console error. */
@Tag("ci")
@ResourceLock("browser")
@Execution(ExecutionMode.SAME_THREAD)
abstract class BrowserTest {
    static final String NAMES = "tbody a.lock";
    static final String LOG_IN = ".banner [data-action=login]";
    static final String BREAK = "[data-action=break]";

    Chromium browser;
    ServedPage page;

    /** The root store closes the browser after the last test. */
    @RegisterExtension
    final BeforeEachCallback sharedBrowser = context -> browser = context.getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(Chromium.class, type -> startBrowser(), Chromium.class);

    private static Chromium startBrowser() {
        try {
            return Chromium.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void serve() throws IOException {
        page = new ServedPage(true);
    }

    @AfterEach
    void checkConsole() {
        if (page == null) {
            return; // there is no browser
        }
        try {
            browser.open("about:blank");
            assertThat(browser.takeErrors()).isEmpty();
        } finally {
            page.close();
        }
    }

    void open(String fragment) {
        browser.open(page.server().loginUrl().toString());
        Await.until("the page to take the token", () -> !browser.url().contains("#token="));
        browser.open(page.server().url() + fragment);
    }

    /** Makes a client and bob each hold one lock and wait for the other's. Returns the client's hold. */
    Hold deadlock(String client, String its, String bobs) throws InterruptedException {
        AcquireOptions options = AcquireOptions.defaults().purpose(client);
        Hold hold = page.client(client).lock(its).acquire(options);
        page.client("bob").lock(bobs).acquire();
        var unusedFirstWait = page.client(client).lock(bobs).acquireAsync(options);
        var unusedSecondWait = page.client("bob").lock(its).acquireAsync();
        return hold;
    }

    static void recordFailedRun(Locker client, String name) throws InterruptedException {
        LockName job = new LockName(name);
        JobRun.Timing timing = new JobRun.Timing(Instant.EPOCH, Duration.ofHours(1), Duration.ofSeconds(90));
        JobHistory history = new JobHistory(job, List.of(new JobRun(name, new FencingToken(7), 3, timing)));
        try (Hold hold = client.lock(JobHistory.lockOf(job).value()).acquire()) {
            hold.attach(history.encode(), Duration.ofDays(1));
        }
    }

    static final class IdleMember implements ShardListener {
        @Override
        public void gained(OwnedShard shard) {}

        @Override
        public void lost(OwnedShard shard) {}
    }
}

package io.locker.versioned;

import io.locker.api.DurationText;
import io.locker.api.NotPermittedException;
import io.locker.spi.ChangeFeed;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import io.locker.spi.ServerClock;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The checks of {@code locker doctor} that all versioned stores share.
 *
 * <p>They write and delete temporary keys in Locker's table or collection, if that exists, and check that only one of
 * several simultaneous conditional writes succeeds. This is a short test, so a server that fails only rarely can still
 * pass.
 */
final class StoreExaminer {
    /** A feed connects in the background, and may miss the first writes. */
    private static final int FEED_ATTEMPTS = 10;

    private final VersionedStore store;
    private final Timing timing;
    private final Checkup checkup;
    private final Duration timeout;

    StoreExaminer(VersionedStore store, Timing timing, Checkup checkup) {
        this.store = store;
        this.timing = timing;
        this.checkup = Objects.requireNonNull(checkup, "checkup");
        timeout = timing.requestTimeout();
    }

    void examine() {
        try {
            if (store.get(Keys.FLOOR, timeout).isEmpty()) {
                checkup.reportNotSetUp();
            }
            store.clock().ifPresentOrElse(this::checkClock, this::reportNoClock);
            store.list(Keys.SESSIONS, "", 1, timeout);
            checkConditions();
        } catch (NotPermittedException e) {
            checkup.finding(
                    Check.RIGHTS,
                    "The user lacks a right that a client needs. cause=" + e.getMessage(),
                    Guarantee.PROGRESS,
                    "Allow the user to read, list, create, update and delete Locker's items.");
            checkup.about(Question.LOCK_NOW)
                    .notChecked(Check.EXCLUSION, "Testing conditional writes needs the right to write.");
            return;
        }
        checkup.sound(Check.RIGHTS, "The user may read, list, write and delete.");
        store.changeFeed().ifPresentOrElse(this::checkFeed, this::reportNoFeed);
    }

    private void checkConditions() {
        Optional<String> fault = ConditionProbe.findFault(store, timing);
        if (fault.isEmpty()) {
            checkRaces(checkup.about(Question.LOCK_NOW));
        } else {
            checkup.about(Question.LOCK_NOW)
                    .finding(
                            Check.EXCLUSION,
                            "The server does not enforce conditional writes, so clients refuse it. fault=\""
                                    + fault.get() + "\"",
                            Guarantee.LINEARIZABLE,
                            "Upgrade or replace the server.");
        }
    }

    private void checkRaces(Checkup lockNow) {
        WriteRace.Outcome races = WriteRace.run(store, timing);
        if (races.fault().isPresent()) {
            lockNow.finding(
                    Check.EXCLUSION,
                    "The server's conditional writes are not atomic, so a lock can have several holders. fault=\""
                            + races.fault().get() + "\"",
                    Guarantee.LINEARIZABLE,
                    "Stop using this server for locks until it is upgraded or replaced; clients do not detect this.");
        } else if (races.decided() == 0) {
            lockNow.notChecked(
                    Check.EXCLUSION,
                    "The server refused outdated writes and deletes, but requests failed in each race of concurrent"
                            + " writes.");
        } else {
            lockNow.sound(
                    Check.EXCLUSION,
                    "The server refused outdated writes and deletes, and accepted one write in each race. races="
                            + races.decided() + " writers=" + WriteRace.WRITERS);
        }
    }

    private void reportNoClock() {
        checkup.notChecked(Check.CLOCK, "The store has no clock, and no lease depends on one.");
    }

    private void checkClock(ServerClock clock) {
        if (readTime(clock).isEmpty()) {
            checkup.finding(
                    Check.CLOCK,
                    "The server does not report its time, so clients refuse it.",
                    Guarantee.PROGRESS,
                    "Check that no proxy removes the time from the server's responses.");
        } else {
            checkup.clock(() -> readTime(clock).orElseThrow(), clock.resolution(), Guarantee.LINEARIZABLE);
        }
    }

    private Optional<Instant> readTime(ServerClock clock) {
        long sentAt = clock.nanos();
        store.readClock(timeout);
        if (clock.lastReading().filter(last -> last.sentAtNanos() - sentAt >= 0).isEmpty()) {
            store.get(Keys.FLOOR, timeout);
        }
        return clock.lastReading().map(ServerClock.Reading::serverTime);
    }

    private void reportNoFeed() {
        checkup.notChecked(Check.WAKE_UPS, "The store has no change feed, so waiters poll.");
    }

    private void checkFeed(ChangeFeed feed) {
        String subscriber = ValueHeader.nonce();
        Notified notified = new Notified(new CompletableFuture<>(), feed.isLate());
        ChangeFeed.Subscription subscription = feed.subscribe(subscriber, notified);
        try {
            writeUntilNotified(subscriber, notified.future);
        } finally {
            subscription.close();
        }
        if (notified.future.isDone() && feed.isLate()) {
            checkup.notChecked(Check.WAKE_UPS, "The change feed can be seconds late, so waiters poll.");
        } else if (notified.future.isDone()) {
            checkup.sound(Check.WAKE_UPS, "The change feed reported a write.");
        } else {
            checkup.finding(
                    Check.WAKE_UPS,
                    "The change feed did not report a write, so waiters must poll. waited=" + DurationText.of(timeout),
                    Guarantee.PROMPT_WAKE_UP,
                    "Allow the user to watch changes, and check that no proxy buffers the responses.");
        }
    }

    /** The key looks like a session, so other clients remove it if this one dies. */
    private void writeUntilNotified(String subscriber, CompletableFuture<?> notified) {
        String key = Keys.ofSession(subscriber);
        ValueHeader value = new ValueHeader(2 * timeout.toMillis(), 0);
        String version = null;
        for (int attempt = 0; attempt < FEED_ATTEMPTS && !notified.isDone(); attempt++) {
            version = store.put(new Put(key, version, value.encode(), Set.of(subscriber)), timeout)
                    .orElse(null);
            timing.time().await(timing.time().nanos() + timeout.toNanos() / FEED_ATTEMPTS, notified);
        }
        if (version != null) {
            store.delete(key, version, timeout);
        }
    }

    private record Notified(CompletableFuture<String> future, boolean isLate) implements ChangeFeed.Listener {
        @Override
        public void changed(String key) {
            future.complete(key);
        }

        @Override
        public void gap() {
            // Only a notification proves that the feed works, but a late one need only connect.
            if (isLate) {
                future.complete("");
            }
        }
    }
}

package io.locker.internal.hosts;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.internal.hosts.LiveLocks.Replicates;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One choice among hosts of which several may accept writes, as when a former primary has restarted. A host is unfit if
 * another one has live locks, and writes that it lacks. The comparison writes nothing.
 *
 * @param deadline when the choice must be made, on the given clock
 */
public record WritableHosts(TimeSource time, long deadline) {
    private static final System.Logger LOG = System.getLogger(WritableHosts.class.getName());

    /** How much later than the first writable host another one may answer. */
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(700);

    /** How long a server that may replicate gets to catch up. */
    private static final long MAX_LAG = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long POLL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(25);

    /**
     * Visits all hosts at once, and returns the answers that came in time, in the order of the hosts.
     *
     * @param visit visits one host, on a thread of its own
     * @param late gets each other answer, on any thread
     */
    public <H, A> Map<H, A> visit(List<H> hosts, Function<H, A> visit, Predicate<A> isWritable, Consumer<A> late) {
        Map<H, CompletableFuture<A>> visits = new LinkedHashMap<>();
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        for (H host : hosts) {
            CompletableFuture<A> answer = CompletableFuture.supplyAsync(
                    () -> visit.apply(host), task -> DaemonThreads.start("locker-host-visit", task));
            var unused = answer.thenAccept(said -> {
                if (isWritable.test(said)) {
                    found.complete(true);
                }
            });
            visits.put(host, answer);
        }
        CompletableFuture<?> all = CompletableFuture.allOf(visits.values().toArray(CompletableFuture<?>[]::new));
        time.await(deadline, CompletableFuture.anyOf(found, all));
        time.await(after(PATIENCE), all);
        Map<H, A> answers = new LinkedHashMap<>();
        visits.forEach((host, answer) -> {
            if (answer.isDone()) {
                answers.put(host, Futures.join(answer));
            } else {
                var unused = answer.thenAccept(late);
            }
        });
        return answers;
    }

    /** Returns the end of a wait, which leaves two thirds of the remaining time to the caller. */
    public long after(long nanos) {
        long now = time.nanos();
        return now + Math.min(nanos, (deadline - now) / 3);
    }

    /**
     * Returns the first host that is fit, and warns if it has passed over another.
     *
     * @param writable the hosts in the order of preference, whose string forms may be logged; not empty
     * @param reader returns nothing if a host does not show its locks
     * @throws BackendUnavailableException if no host is fit
     */
    public <H> H choose(List<H> writable, Function<H, Optional<LiveLocks>> reader) {
        for (H host : writable) {
            if (writable.stream().noneMatch(other -> !other.equals(host) && lacksWrites(host, other, reader))) {
                if (!host.equals(writable.get(0))) {
                    LOG.log(
                            Level.WARNING,
                            "A writable host lacks the locks that are in use on another, so this client avoids it; if"
                                    + " it is a former primary, make it read-only. avoided=" + writable.get(0)
                                    + " used=" + host);
                }
                return host;
            }
        }
        throw new BackendUnavailableException(
                "The writable hosts are separate servers, and each lacks locks that are in use on another, so this"
                        + " client grants none; make all but the primary read-only. hosts=" + writable,
                null);
    }

    /** Reads the other host before and after this one, so that two names of one busy server never differ. */
    private <H> boolean lacksWrites(H host, H other, Function<H, Optional<LiveLocks>> reader) {
        LiveLocks before = reader.apply(other).orElse(null);
        if (before == null || before.holders().isEmpty()) {
            return false;
        }
        long caughtUpBy = after(MAX_LAG);
        while (true) {
            LiveLocks own = reader.apply(host).orElse(null);
            if (own == null || !own.lacksWritesOf(before)) {
                return false;
            }
            if (own.replicates() == Replicates.NO || time.nanos() - caughtUpBy >= 0) {
                return reader.apply(other)
                        .filter(later -> own.lacksWritesOf(before.until(later)))
                        .isPresent();
            }
            time.await(time.nanos() + POLL_INTERVAL, new CompletableFuture<>());
        }
    }
}

package io.locker.internal.hosts;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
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
 * One choice among hosts of which several may accept writes, as when a former primary has restarted. The client takes
 * the first writable host, unless that is provably stale. The comparison writes nothing.
 *
 * @param deadline when the choice must be made, on the given clock
 */
public record WritableHosts(TimeSource time, long deadline) {
    private static final System.Logger LOG = System.getLogger(WritableHosts.class.getName());

    /** How much later than the first writable host another one may answer. */
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(700);

    /** How long a client waits for the renewal that tells a live holder from a leftover. */
    private static final long WATCH = TimeUnit.SECONDS.toNanos(3);

    /**
     * Visits all hosts at once, and returns the answers that came in time, in the order of the hosts. A host before the
     * first writable one gets its share of the time, as in a {@link HostRotation.Round}, unless it is down.
     *
     * @param visit visits one host, on a thread of its own
     * @param late gets each other answer, on any thread
     * @param isDown checks a host that is slow to answer, on a thread of its own
     */
    public <H, A> Map<H, A> visit(
            List<H> hosts, Function<H, A> visit, Predicate<A> isWritable, Consumer<A> late, Predicate<H> isDown) {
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
        long patience = after(PATIENCE);
        time.await(after(PATIENCE / 2), all);
        int rest = visits.size();
        for (Map.Entry<H, CompletableFuture<A>> preferred : visits.entrySet()) {
            CompletableFuture<A> answer = preferred.getValue();
            if (!answer.isDone()) {
                CompletableFuture<Boolean> down = new CompletableFuture<>();
                DaemonThreads.start("locker-host-probe", () -> {
                    if (isDown.test(preferred.getKey())) {
                        down.complete(true);
                    }
                });
                time.await(time.nanos() + (deadline - time.nanos()) / rest, CompletableFuture.anyOf(answer, down));
            }
            if (answer.isDone() && isWritable.test(Futures.join(answer))) {
                break;
            }
            rest--;
        }
        time.await(patience, all);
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
     * Returns the first host, or if that is stale, one that can replace it. If each of two may have holders that the
     * other lacks, a client keeps the one that it used last.
     *
     * @param writable the hosts in the order of preference, whose string forms may be logged; not empty
     * @param reader returns nothing if a host does not show its locks
     * @throws BackendUnavailableException if the first host stays in doubt, or is stale and no other can replace it
     */
    public <H> H choose(List<H> writable, Predicate<H> wasUsedLast, Function<H, Optional<LiveLocks>> reader) {
        if (writable.size() > 2) {
            // A reader may have to know a host's source to see that it replicates.
            writable.forEach(host -> {
                var unused = reader.apply(host);
            });
        }
        H chosen = writable.get(0);
        for (H host : writable.subList(1, writable.size())) {
            // The other host is read before and after, so that two names of one busy server never differ.
            LiveLocks before = reader.apply(host).orElse(null);
            LiveLocks own = before == null ? null : reader.apply(chosen).orElse(null);
            if (before == null || own == null || !(own.lacksWritesOf(before) || own.isInDoubtBeside(before))) {
                continue;
            }
            LiveLocks other = reader.apply(host).orElse(null);
            if (other == null) {
                continue;
            }
            LiveLocks steady = before.until(other);
            if (!own.isStaleBeside(steady)
                    && !(own.isInDoubtBeside(steady)
                            && (wasUsedLast.test(host) || awaitRenewal(chosen, host, other, reader)))) {
                continue;
            }
            if (other.canReplace(own) || wasUsedLast.test(host)) {
                LOG.log(
                        Level.WARNING,
                        "A writable host lacks the latest locks of another, so this client avoids it; if it is a former"
                                + " primary, make it read-only. avoided=" + chosen + " used=" + host);
                chosen = host;
            } else if (!own.mayReplicate() && !wasUsedLast.test(chosen)) {
                throw separate(writable);
            }
        }
        return chosen;
    }

    /** Returns true once the used host is written to, and false if it falls idle or the idle one comes into use. */
    private <H> boolean awaitRenewal(H idle, H used, LiveLocks before, Function<H, Optional<LiveLocks>> reader) {
        long end = after(WATCH);
        while (time.nanos() - end < 0) {
            time.await(after(WATCH / 15), new CompletableFuture<>());
            LiveLocks later = reader.apply(used).orElse(before);
            if (!later.inUse() || reader.apply(idle).filter(LiveLocks::inUse).isPresent()) {
                return false;
            }
            if (before.lacksWritesOf(later)) {
                return true;
            }
        }
        throw separate(List.of(idle, used));
    }

    private static BackendUnavailableException separate(List<?> hosts) {
        return new BackendUnavailableException(
                "The writable hosts are separate servers, and each lacks locks that may be in use on another,"
                        + " so this client grants none; make all but the primary read-only. hosts=" + hosts,
                null);
    }
}

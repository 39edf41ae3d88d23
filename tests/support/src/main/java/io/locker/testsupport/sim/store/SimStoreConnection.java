package io.locker.testsupport.sim.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.spi.UnflushedReleases;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a backend does for one process: sends each request once, waits for the answer for so long, and says what it
 * knows. A request of which nothing is known may have been carried out, or may be later, or twice.
 */
final class SimStoreConnection {
    /**
     * How the requests of a process fare. Times are in nanoseconds.
     *
     * @param timeout how long an answer is awaited
     * @param refused how many in a thousand are refused without being sent
     * @param cut how many in a thousand lose their connection while the answer is under way
     * @param wakesLost how many wake-ups in a thousand are lost
     */
    record RequestConditions(long timeout, int refused, int cut, int wakesLost) {
        RequestConditions fair() {
            return new RequestConditions(timeout, 0, 0, 0);
        }
    }

    private static final BackendResponse UNAVAILABLE = new BackendResponse.Failed(
            new BackendUnavailableException("The simulated store refused the request.", null));
    private static final BackendResponse UNKNOWN =
            new BackendResponse.Failed(new OutcomeUnknownException("The simulated store did not respond.", null));

    /** An answer that is awaited; the first thing that is said counts. */
    private static final class Awaited<T> {
        private @Nullable Consumer<T> answer;
        private final Consumer<LockException> failure;
        private final Consumer<T> late;

        Awaited(Consumer<T> answer, Consumer<LockException> failure, Consumer<T> late) {
            this.answer = answer;
            this.failure = failure;
            this.late = late;
        }

        void answer(T value) {
            Consumer<T> waiting = answer;
            answer = null;
            if (waiting != null) {
                waiting.accept(value);
            } else {
                late.accept(value);
            }
        }

        void fail(BackendResponse failed) {
            if (answer != null) {
                answer = null;
                failure.accept(((BackendResponse.Failed) failed).why());
            }
        }
    }

    private final EventScheduler timeline;
    private final SimStore store;
    private final SimProcess host;
    private final NetworkLink link;
    private final SeededRandom dice;
    private final int process;
    private final SimStalledHeartbeatDetector watch = new SimStalledHeartbeatDetector();
    private final Map<String, UnflushedReleases> unflushed = new TreeMap<>();
    private final BiConsumer<String, LockName> waker;

    /** Null in a process that exchanges whole documents, and where another planted bug may change them. */
    private final @Nullable DocumentDeltaChecker deltas;

    private RequestConditions fare;
    private long asked;

    SimStoreConnection(StoreWorld world, SimProcess host, NetworkLink link, int process) {
        timeline = world.timeline();
        store = world.store();
        waker = world::wake;
        boolean unverified = store.has(PlantedBug.DELTA_UNVERIFIED);
        deltas = unverified || (process % 2 == 1 && world.rules().bugs().isEmpty())
                ? new DocumentDeltaChecker(!unverified)
                : null;
        dice = world.dice().split();
        fare = world.scenario().fare();
        this.host = host;
        this.link = link;
        this.process = process;
    }

    void fare(RequestConditions next) {
        fare = next;
    }

    /** How many requests were sent. */
    long asked() {
        return asked;
    }

    /** Sends a request; exactly one answer comes, unless the process crashes. */
    void ask(BackendRequest request, Consumer<BackendResponse> then, Consumer<BackendResponse> late) {
        Consumer<LockException> failed = why -> then.accept(new BackendResponse.Failed(why));
        if (request instanceof BackendRequest.FindDeadSessions bury) {
            bury(bury.suspects(), dead -> then.accept(new BackendResponse.DeadSessions(dead)), failed);
            return;
        }
        if (request instanceof BackendRequest.Heartbeat beat) {
            beat(beat.session(), new Awaited<>(then, failed, late));
            return;
        }
        UncontendedRelease release = request instanceof BackendRequest.Write write ? write.release() : null;
        if (release != null && !store.has(PlantedBug.UNFLUSHED_RELEASE_FORGOTTEN)) {
            releasesOf(release.session()).add(release);
        }
        boolean harmless = request instanceof BackendRequest.Read || request instanceof BackendRequest.CloseSession;
        if (deltas != null && request instanceof BackendRequest.Write write) {
            deltas.checkSplice(write.swap(), store.kept(write.swap().name()));
        }
        send(
                () -> store.handle(request, process),
                harmless,
                new Awaited<>(response -> receive(request, response, then), failed, late));
    }

    /** Hands on an answer, or a later record if the answer does not fit the document that the process knows. */
    private void receive(BackendRequest request, BackendResponse response, Consumer<BackendResponse> then) {
        if (deltas != null && request instanceof BackendRequest.Write write) {
            SwapResult result = ((BackendResponse.Written) response).result();
            LockName name = write.swap().name();
            if (result.applied()) {
                deltas.written(name, result.record());
            } else if (!deltas.transfer(name, result.record())) {
                readAgain(name, later -> new BackendResponse.Written(new SwapResult(false, later)), UNAVAILABLE, then);
                return;
            }
        } else if (deltas != null && response instanceof BackendResponse.CurrentRecord current) {
            LockName name =
                    request instanceof BackendRequest.Post post ? post.name() : ((BackendRequest.Read) request).name();
            if (!deltas.transfer(name, current.record())) {
                readAgain(
                        name,
                        BackendResponse.CurrentRecord::new,
                        request instanceof BackendRequest.Post ? UNKNOWN : UNAVAILABLE,
                        then);
                return;
            }
        }
        then.accept(response);
    }

    private void readAgain(
            LockName name,
            Function<LockRecord, BackendResponse> answer,
            BackendResponse failure,
            Consumer<BackendResponse> then) {
        ask(
                new BackendRequest.Read(name),
                read -> then.accept(
                        read instanceof BackendResponse.CurrentRecord later ? answer.apply(later.record()) : failure),
                late -> {});
    }

    private UnflushedReleases releasesOf(String session) {
        return unflushed.computeIfAbsent(session, first -> new UnflushedReleases());
    }

    private void beat(String session, Awaited<BackendResponse> awaited) {
        List<UncontendedRelease> pending = releasesOf(session).pending();
        Consumer<Optional<Set<LockName>>> answered = result -> {
            result.ifPresent(undone -> {
                releasesOf(session).confirm(pending, undone);
                undone.forEach(name -> waker.accept(session, name));
            });
            awaited.answer(new BackendResponse.Alive(result.isPresent()));
        };
        send(
                () -> store.beat(session, pending),
                true,
                new Awaited<>(
                        answered,
                        awaited.failure,
                        result -> awaited.late.accept(new BackendResponse.Alive(result.isPresent()))));
    }

    private void bury(Set<String> suspects, Consumer<Set<String>> then, Consumer<LockException> failed) {
        if (!store.sessions().observesBeats()) {
            long ahead = host.clock().now() / EventScheduler.MICRO % 10_000_000;
            send(() -> store.sessions().bury(suspects, ahead), true, new Awaited<>(then, failed, late -> {}));
            return;
        }
        send(
                () -> store.sessions().look(suspects),
                true,
                new Awaited<>(found -> expireSilent(suspects, found, then, failed), failed, late -> {}));
    }

    private void expireSilent(
            Set<String> suspects,
            Map<String, SimSessions.Session> found,
            Consumer<Set<String>> then,
            Consumer<LockException> failed) {
        Map<String, Long> still = watch.stoodStill(found, host.clock().now());
        Set<String> dead = new TreeSet<>(suspects);
        dead.removeAll(found.keySet());
        if (still.isEmpty()) {
            then.accept(dead);
            return;
        }
        send(() -> store.sessions().expireSilent(still, dead), true, new Awaited<>(then, failed, late -> {}));
    }

    /** Sends something that happens at the store. Harmless is what may be sent again without thought. */
    private <T> void send(Supplier<T> work, boolean harmless, Awaited<T> awaited) {
        asked++;
        BackendResponse silence = harmless || store.has(PlantedBug.UNKNOWN_TAKEN_FOR_FAILED) ? UNAVAILABLE : UNKNOWN;
        host.after(fare.timeout, () -> awaited.fail(silence));
        if (dice.chance(fare.refused)) {
            host.after(link.shortest(), () -> awaited.fail(UNAVAILABLE));
            return;
        }
        long out = link.fate(true);
        if (out == NetworkLink.NEVER) {
            return;
        }
        timeline.after(out, () -> {
            if (store.isDown()) {
                reply(() -> awaited.fail(UNAVAILABLE));
                return;
            }
            T answer = work.get();
            if (dice.chance(fare.cut)) {
                reply(() -> awaited.fail(silence));
                again(work);
            } else {
                reply(() -> awaited.answer(answer));
            }
        });
    }

    private void reply(Runnable act) {
        long in = link.fate(false);
        if (in != NetworkLink.NEVER) {
            timeline.after(in, () -> host.run(act));
        }
    }

    /** A driver that lost its connection may have sent the request twice, and the copy arrives on its own. */
    private <T> void again(Supplier<T> work) {
        long out = link.fate(true);
        if (out != NetworkLink.NEVER && dice.chance(500)) {
            timeline.after(out, () -> {
                if (!store.isDown()) {
                    T _ = work.get();
                }
            });
        }
    }

    /** Brings a wake-up, or loses it. */
    void wake(Runnable act) {
        if (!dice.chance(fare.wakesLost)) {
            reply(act);
        }
    }
}

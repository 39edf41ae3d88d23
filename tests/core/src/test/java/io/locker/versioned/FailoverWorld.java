package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.versioned.FailoverServer.Bug;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that take and release locks through the real adapter, while failovers undo unflushed writes between any two
 * requests. Requests fail, unflushed writes arrive late or lose their response, clients crash, and closing clients
 * delete keys. The clock stands still, so only the protocol keeps revisions rising.
 */
final class FailoverWorld {
    private static final List<LockName> NAMES = List.of(new LockName("a"), new LockName("b"), new LockName("c"));
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int LIVES = 4;

    private final VirtualTime time = new VirtualTime();
    private final List<Supplier<?>> delayed = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Set<LockName> held = new HashSet<>();
    private final Map<LockName, Long> tokens = new HashMap<>();
    private final Set<String> endedSessions = new HashSet<>();
    private final Bug bug;
    private final FailoverServer server;
    private final SeededRandom random;
    private final TurnTaking turns;
    private final int faultPermille;
    private int ids;
    private int undone;

    FailoverWorld(long seed, Bug bug) {
        this.bug = bug;
        server = new FailoverServer(time, bug);
        random = new SeededRandom(seed);
        turns = new TurnTaking(random);
        faultPermille = random.pick(List.of(0, 20, 80));
    }

    /** Runs the world, and returns what its checks have found. */
    List<String> run() {
        turns.run(Collections.nCopies(2 + random.below(3), () -> {
            for (int life = 0; life < LIVES; life++) {
                new Client().live();
            }
        }));
        return List.copyOf(violations);
    }

    /** Returns how many writes the failovers have undone. */
    int undone() {
        return undone;
    }

    private void step() {
        turns.step();
        if (!delayed.isEmpty() && random.chance(100)) {
            Object _ = delayed.remove(random.below(delayed.size())).get();
        }
        if (random.chance(150)) {
            undone += server.failOver(key -> random.chance(800));
        }
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }

    /** A client with one session and one thread. A document is {@code " SESSION CLAIM "}. */
    private final class Client implements FailoverServer.Network, WakeListener {
        private final String session = "client" + ++ids;
        private final List<LockName> woken = new ArrayList<>();
        private final StoreBackend backend;
        private boolean isDisturbed;
        private int faults;

        Client() {
            backend = VersionedBackend.open(
                    server.connect(this), new OpenRequest(BackendUri.parse("test:store"), TIMEOUT, time));
            backend.sessions().open(new NewSession(session, TIMEOUT, ""), this);
            isDisturbed = true;
        }

        void live() {
            for (int calls = 1 + random.below(6); calls > 0; calls--) {
                use(random.pick(NAMES));
                if (random.chance(300)) {
                    requireFreedBy(this::beat, "A released lock outlived a heartbeat.");
                }
            }
            endedSessions.add(session);
            if (!random.chance(100)) {
                requireFreedBy(() -> backend.sessions().close(session), "A released lock outlived its session.");
                backend.close();
            }
        }

        private void beat() {
            backend.sessions().beat(session);
            while (!woken.isEmpty()) {
                withdraw(woken.remove(0));
            }
        }

        /** Only a failed request excuses a claim that is still there, or that a failover could bring back. */
        private void requireFreedBy(Runnable action, String violation) {
            int before = faults;
            boolean succeeded = succeeds(action);
            require(!succeeded || faults > before || server.locksWith(" " + session + " ") == 0, violation);
        }

        private void use(LockName name) {
            String claim = " " + session + " " + ++ids + " ";
            if (!succeeds(() -> holdOnce(name, claim))) {
                withdraw(name);
            }
        }

        private void holdOnce(LockName name, String claim) {
            LockRecord seen = random.chance(600) ? LockRecord.ABSENT : backend.read(name);
            if (seen.document() != null && !isOwn(seen) && !endedSessions.contains(sessionOf(seen))) {
                return;
            }
            SwapResult grant = swap(name, seen, claim);
            if (grant.applied()) {
                long token = grant.record().revision();
                require(held.add(name), "A lock had two holders.");
                require(token > tokens.getOrDefault(name, 0L), "A token did not rise.");
                tokens.put(name, token);
                for (int work = random.below(12); work > 0; work--) {
                    step();
                }
                held.remove(name);
                backend.release(new UncontendedRelease(name, token, session, claim));
            }
        }

        /** Removes a claim that this client does not use, as the protocol does after a failure or a wake-up. */
        private void withdraw(LockName name) {
            Runnable attempt = () -> {
                LockRecord seen = backend.read(name);
                if (isOwn(seen)) {
                    swap(name, seen, null);
                }
            };
            while (!succeeds(attempt)) {
                step();
            }
        }

        private SwapResult swap(LockName name, LockRecord seen, @Nullable String document) {
            return backend.compareAndSet(new Swap(name, seen.revision(), document, Swap.Taken.NOTHING, Set.of()));
        }

        private boolean isOwn(LockRecord record) {
            return sessionOf(record).equals(session);
        }

        private static String sessionOf(LockRecord record) {
            return record.document() == null ? "" : record.document().split(" ", -1)[1];
        }

        private static boolean succeeds(Runnable action) {
            try {
                action.run();
                return true;
            } catch (LockException e) {
                return false;
            }
        }

        @Override
        public void wake(LockName name) {
            if (bug != Bug.WAKE_UP_DROPPED) {
                woken.add(name);
            }
        }

        @Override
        public void gap() {
            throw new AssertionError("The server has no change feed.");
        }

        @Override
        public <T> T send(boolean isUnflushed, Supplier<T> request) {
            step();
            if (isFault()) {
                throw new BackendUnavailableException("The request was not sent.", null);
            }
            if (isUnflushed && isFault()) {
                delayed.add(request);
                throw new OutcomeUnknownException("The request is delayed.", null);
            }
            T result = request.get();
            step();
            if (isUnflushed && isFault()) {
                throw new OutcomeUnknownException("The response was lost.", null);
            }
            return result;
        }

        private boolean isFault() {
            boolean fails = isDisturbed && random.chance(faultPermille);
            faults += fails ? 1 : 0;
            return fails;
        }
    }
}

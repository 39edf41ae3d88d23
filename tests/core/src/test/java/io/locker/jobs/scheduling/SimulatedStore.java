package io.locker.jobs.scheduling;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.ValueSwap;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobClient;
import io.locker.memory.VirtualTime;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Locks with values, and their clients, on one thread. A request takes no time, and fails at once in an outage. */
final class SimulatedStore {
    private static final Duration LEASE = Duration.ofSeconds(15);

    /** Changes each value that is written; a planted bug drops a part of it. */
    UnaryOperator<String> writeFilter = UnaryOperator.identity();

    private final VirtualTime time;
    private final Map<LockName, Grant> grants = new HashMap<>();
    private final Map<LockName, Value> values = new HashMap<>();
    private final List<Grant> releasedInOutage = new ArrayList<>();
    private @Nullable Outage outage;
    private int requestsBeforeOutage;
    private long tokens;
    private int clients;

    private record Value(String text, long writtenAt) {}

    /** A time in which requests fail, or only those that write. */
    record Outage(boolean sparesReads) {}

    SimulatedStore(VirtualTime time) {
        this.time = time;
    }

    /** Begins an outage after so many further writes. */
    @SuppressWarnings("ReferenceEquality") // a later outage has a lease of its own
    void fail(Outage next, int afterWrites) {
        outage = next;
        requestsBeforeOutage = afterWrites;
        time.at(time.nanos() + LEASE.toNanos(), () -> {
            if (outage == next) {
                requestsBeforeOutage = 0;
                grants.clear();
            }
        });
    }

    boolean isDown() {
        return outage != null;
    }

    void recover() {
        outage = null;
        releasedInOutage.forEach(Grant::free);
        releasedInOutage.clear();
    }

    private static <T> T proxy(Class<T> type, Calls calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            Object[] given = args == null ? new Object[0] : args;
            return calls.answer(method.getName(), given);
        }));
    }

    private interface Calls {
        @Nullable
        Object answer(String method, Object[] args);
    }

    private Optional<AttachedValue> valueOf(LockName name) {
        return Optional.ofNullable(values.get(name))
                .map(value -> new AttachedValue(value.text, Duration.ofNanos(time.nanos() - value.writtenAt)));
    }

    private LockInfo infoOf(LockName name) {
        List<LockInfo.Holder> holders = Optional.ofNullable(grants.get(name)).stream()
                .map(grant -> new LockInfo.Holder(
                        grant.client.name,
                        grant.client.name,
                        grant.purpose,
                        new LockInfo.Share(LockMode.EXCLUSIVE, 1),
                        new LockInfo.GrantInfo(grant.token, Optional.empty(), false, false)))
                .toList();
        return new LockInfo(name, 1, holders, List.of(), valueOf(name), false, false);
    }

    private final class Grant implements Calls {
        final FencingToken token = new FencingToken(++tokens);
        final Client client;
        final LockName name;
        final String purpose;
        private boolean released;

        Grant(Client client, LockName name, String purpose) {
            this.client = client;
            this.name = name;
            this.purpose = purpose;
        }

        private boolean isValid() {
            return !released && equals(grants.get(name));
        }

        void free() {
            grants.remove(name, this);
        }

        @Override
        public @Nullable Object answer(String method, Object[] args) {
            switch (method) {
                case "check" -> check();
                case "attach" -> attach((String) args[0]);
                case "close", "release", "releaseAsync" -> release(method);
                default -> {}
            }
            return switch (method) {
                case "name" -> name;
                case "token" -> token;
                case "attached" -> valueOf(name);
                case "isValid" -> isValid();
                case "remaining" -> isValid() ? LEASE : Duration.ZERO;
                default -> null;
            };
        }

        private void check() {
            if (released) {
                throw new IllegalStateException("The hold was released.");
            }
            if (!isValid()) {
                throw new LockLostException(new Loss(Loss.Reason.BACKEND_DOWN, name, token, ""), null, null);
            }
        }

        private void attach(String text) {
            client.request(true);
            values.compute(
                    name, (same, old) -> text.isEmpty() ? null : new Value(writeFilter.apply(text), time.nanos()));
        }

        private void release(String method) {
            if (isValid()) {
                released = true;
                if (client.isCutOff(true)) {
                    client.failures += method.equals("releaseAsync") ? 0 : 1;
                    releasedInOutage.add(this);
                    if (method.equals("release")) {
                        throw new OutcomeUnknownException("The simulation has stopped the store.", null);
                    }
                } else {
                    free();
                }
            }
        }
    }

    private final class Swap implements ValueSwap {
        private final Client client;
        private final LockName name;
        private final Value expected;
        private final FencingToken token;
        private @Nullable Reading written;

        Swap(Client client, LockName name, Value expected, FencingToken token) {
            this.client = client;
            this.name = name;
            this.expected = expected;
            this.token = token;
        }

        @Override
        public FencingToken token() {
            return token;
        }

        @Override
        public boolean send(String text, Duration keepFor) {
            client.request(true);
            if (grants.containsKey(name)
                    || !values.replace(name, expected, new Value(writeFilter.apply(text), time.nanos()))) {
                return false;
            }
            written = client.readingOf(name);
            return true;
        }

        @Override
        public Reading written() {
            return Objects.requireNonNull(written);
        }
    }

    /** One client. Its threads are events of the same clock. */
    final class Client implements JobClient {
        /** How many requests have waited in vain. */
        int failures;

        /** An operator reads the store itself. */
        boolean immune;

        /** Every other client locks a record for each change, as released clients do. */
        private final boolean swapsValues = ++clients % 2 == 0;

        private final boolean sendsSideRequestsFirst = clients % 4 < 2;

        private final String name;
        private final JobBacklog backlog = new JobBacklog(time, task -> {
            time.at(time.nanos(), task);
        });

        Client(String name) {
            this.name = name;
        }

        @Override
        public Optional<Hold> tryShare(LockName lock, String purpose) {
            throw new UnsupportedOperationException("The simulated instances belong to one application.");
        }

        /** Ends the process. Its grants last for one more lease. */
        void kill() {
            backlog.close();
            time.at(time.nanos() + LEASE.toNanos(), () -> grants.values().removeIf(grant -> equals(grant.client)));
        }

        private boolean isCutOff(boolean writes) {
            return outage != null && requestsBeforeOutage == 0 && !immune && (writes || !outage.sparesReads);
        }

        private void request(boolean writes) {
            if (isCutOff(writes)) {
                failures++;
                throw new BackendUnavailableException("The simulation has stopped the store.", null);
            }
            if (writes && requestsBeforeOutage > 0) {
                requestsBeforeOutage--;
            }
        }

        private Optional<Hold> take(LockName lock, AcquireOptions options) {
            request(true);
            if (grants.containsKey(lock)) {
                return Optional.empty();
            }
            Grant grant = new Grant(this, lock, options.purpose());
            grants.put(lock, grant);
            return Optional.of(proxy(Hold.class, grant));
        }

        @Override
        public DistributedLock lock(LockName lock) {
            return proxy(DistributedLock.class, (method, args) -> switch (method) {
                case "name" -> lock;
                case "inspect" -> statusOf(List.of(lock)).get(0).info();
                case "tryAcquire" -> take(lock, (AcquireOptions) args[0]);
                case "acquire" ->
                    take(lock, (AcquireOptions) args[0])
                            .orElseThrow(() -> new BackendUnavailableException("The record is locked.", null));
                default -> throw new UnsupportedOperationException(method);
            });
        }

        @Override
        public Optional<ValueSwap.Reading> readForSwap(LockName lock) {
            if (!swapsValues) {
                return Optional.empty();
            }
            request(false);
            return Optional.of(readingOf(lock));
        }

        private ValueSwap.Reading readingOf(LockName lock) {
            Optional<ValueSwap> swap = Optional.ofNullable(values.get(lock))
                    .filter(value -> !grants.containsKey(lock))
                    .map(value -> new Swap(this, lock, value, new FencingToken(++tokens)));
            return new ValueSwap.Reading(infoOf(lock), swap);
        }

        /** A request that is not sent first is sent when its result is needed. Two that fail together wait once. */
        @Override
        public void runBeside(Runnable request) {
            if (sendsSideRequestsFirst) {
                int before = failures;
                request.run();
                failures = before;
            }
        }

        @Override
        public boolean send(LockName lock, ValueSwap swap, String text, Duration keepFor) {
            return swap.send(text, keepFor);
        }

        @Override
        public void prepareClaim(LockName lock) {}

        /** A request that fails has used up its time. */
        @Override
        public Duration requestTimeout() {
            return Duration.ZERO;
        }

        @Override
        public List<LockStatus> statusOf(List<LockName> names) {
            request(false);
            return names.stream()
                    .map(lock -> new LockStatus(infoOf(lock), Map.of()))
                    .toList();
        }

        @Override
        public boolean expireDeadSessions(LockName lock) {
            return false;
        }

        @Override
        public Capabilities capabilities() {
            return Capabilities.ofMachine(Set.of(Capability.STORE_TIME));
        }

        @Override
        public boolean backendHasClock() {
            return true;
        }

        @Override
        public String holder() {
            return name;
        }

        @Override
        public AcquireOptions briefWait() {
            return AcquireOptions.defaults();
        }

        @Override
        public boolean retriesOutages() {
            return true;
        }

        @Override
        public JobBacklog backlog() {
            return backlog;
        }

        @Override
        public TimeSource time() {
            return time;
        }

        @Override
        public void logLossOf(Hold hold, boolean logged) {}
    }
}

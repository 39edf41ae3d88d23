package io.locker.testkit.fault;

import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions;
import io.locker.testkit.fault.FaultyCalls.CallType;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The sessions of a store as one client reaches them. */
final class FaultySessions implements StoreSessions {
    private final StoreSessions inner;
    private final FaultyCalls gate;

    FaultySessions(StoreSessions inner, FaultyCalls gate) {
        this.inner = inner;
        this.gate = gate;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        gate.pass(CallType.OTHER, () -> {
            inner.open(session, new FaultyWakeListener(listener));
            return true;
        });
        gate.onReconnect(listener::gap);
    }

    @Override
    public boolean beat(String session) {
        return gate.pass(CallType.BEAT, () -> inner.beat(session));
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        return gate.pass(CallType.BEAT, () -> inner.beat(session, timeout));
    }

    @Override
    public void close(String session) {
        gate.pass(CallType.OTHER, () -> {
            inner.close(session);
            return true;
        });
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        return gate.pass(CallType.OTHER, () -> inner.bury(suspects));
    }

    @Override
    public Optional<Set<String>> findExpired(Set<String> suspects) {
        return gate.pass(CallType.OTHER, () -> inner.findExpired(suspects));
    }

    @Override
    public Liveness observedLiveness(String session) {
        return inner.observedLiveness(session);
    }

    @Override
    public boolean detectsExpiryOnFirstCheck() {
        return inner.detectsExpiryOnFirstCheck();
    }

    private final class FaultyWakeListener implements WakeListener {
        private final WakeListener listener;

        FaultyWakeListener(WakeListener listener) {
            this.listener = listener;
        }

        @Override
        public void wake(LockName name) {
            gate.wake(() -> listener.wake(name));
        }

        @Override
        public void wake(LockName name, LockRecord written, boolean hasInbox) {
            gate.wake(() -> listener.wake(name, written, hasInbox));
        }

        @Override
        public void wakeBeforeInbox(LockName name, LockRecord written) {
            gate.wake(() -> listener.wakeBeforeInbox(name, written));
        }

        @Override
        public void gap() {
            gate.wake(listener::gap);
        }
    }
}

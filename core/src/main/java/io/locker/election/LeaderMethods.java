package io.locker.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnded;
import io.locker.api.LeadershipStarted;
import io.locker.api.LockName;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.holding.RunningCalls;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the {@code @WhileLeader} methods of an application in any framework. Each lead is one of the application's
 * {@link RunningCalls}, from its first event until its lock is released. Thread-safe.
 */
public final class LeaderMethods {
    private final RunningCalls calls;
    private final Host host;

    @GuardedBy("this")
    private final Map<LockName, LeaderMethod> methods = new LinkedHashMap<>();

    @GuardedBy("this")
    private final List<LockCandidate> candidates = new ArrayList<>();

    /** What the framework does for a lead, on the leader's thread. */
    public interface Host {
        /** Passes an event to the application's listeners. */
        void publish(Object event);

        /** Runs a method with the lead's hold among the current holds of the thread. Does not release the hold. */
        void runHolding(Leadership lead, Election.Body method) throws Exception;
    }

    private record LeaderMethod(LockElection election, Object bean, Method method) implements Election.Body {
        String name() {
            return election.name().value();
        }

        @Override
        public void lead(Leadership lead) throws Exception {
            try {
                method.invoke(bean, method.getParameterCount() == 0 ? new Object[0] : new Object[] {lead});
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception thrown ? thrown : e;
            }
        }
    }

    /** Creates an instance without methods. When the shutdown begins, it interrupts those that lead. */
    public LeaderMethods(RunningCalls calls, Host host) {
        this.calls = calls;
        this.host = host;
        calls.whenStopping(() -> takeCandidates().forEach(LockCandidate::leave));
    }

    /** Adds a method that has been checked. Throws an {@link IllegalArgumentException} if its election has one. */
    public synchronized void add(Election election, Object bean, Method method) {
        LockedRules.require(election instanceof LockElection, "The Locker bean is a mock; use a TestLocker instead.");
        LeaderMethod other =
                methods.putIfAbsent(election.name(), new LeaderMethod((LockElection) election, bean, method));
        if (other != null) {
            throw new IllegalArgumentException(
                    "Two methods or beans have the same election, so only one of them would run. election="
                            + election.name() + " other="
                            + other.method().getDeclaringClass().getName() + "."
                            + other.method().getName());
        }
        method.setAccessible(true);
    }

    /** Joins the elections under the client's name, unless they are joined or the shutdown has begun. No I/O. */
    public synchronized void join() {
        if (candidates.isEmpty() && !calls.isStopping()) {
            for (LeaderMethod method : methods.values()) {
                candidates.add(method.election().joinAsClient(lead -> lead(method, (HeldLeadership) lead)));
            }
        }
    }

    /** Leaves the elections until the next {@link #join}, and waits as a candidate's {@code close} does. */
    public void leave() {
        List<LockCandidate> leaving = takeCandidates();
        leaving.forEach(LockCandidate::leave);
        leaving.forEach(LockCandidate::close);
    }

    private synchronized List<LockCandidate> takeCandidates() {
        List<LockCandidate> taken = List.copyOf(candidates);
        candidates.clear();
        return taken;
    }

    private void lead(LeaderMethod method, HeldLeadership lead) throws Exception {
        Optional<RunningCalls.Call> call = calls.beginTick(method.name());
        if (call.isEmpty()) {
            return;
        }
        lead.whenReleased(call.get()::close);
        try {
            host.publish(new LeadershipStarted(method.name(), lead));
            if (lead.end().isEmpty()) { // a listener may have swallowed the interrupt
                host.runHolding(lead, method);
            }
        } catch (Exception | Error e) {
            lead.noteFailure(e);
            throw e;
        } finally {
            publishEnd(method, lead);
        }
    }

    private void publishEnd(LeaderMethod method, HeldLeadership lead) {
        lead.endBody();
        try {
            host.publish(
                    new LeadershipEnded(method.name(), lead.token(), lead.end().orElseThrow(), lead.failure()));
        } catch (RuntimeException e) {
            ElectionFailureLogger.warn("A listener for the end of a lead failed. election=" + method.name(), e);
        }
    }
}

package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What the callers of one run share. Its names are unique, so a run cannot disturb the next one. */
final class Stage {
    private static final String UNUSED = "holders=[] waiters=[]";

    private final Program program;
    private final String prefix = "programs/" + UUID.randomUUID() + "/";
    private final Map<String, Occupancy> occupancies = new ConcurrentSkipListMap<>();
    private final Map<String, List<Step>> operations = new ConcurrentHashMap<>();
    private final Set<Caller> callers = ConcurrentHashMap.newKeySet();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong endedSteps = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> thrown = new AtomicReference<>();

    Stage(Program program) {
        this.program = program;
        program.names().forEach(name -> occupancies.put(name, new Occupancy(name)));
    }

    Program program() {
        return program;
    }

    /** Returns the name that the backend sees. */
    String qualify(String name) {
        return prefix + name;
    }

    String newId() {
        return prefix + ids.incrementAndGet();
    }

    Occupancy occupancy(String name) {
        return Objects.requireNonNull(occupancies.get(name), name);
    }

    /** Returns an operation for a merge point, from which a worker of any client can find these steps. */
    String newOperation(List<Step> steps) {
        String operation = newId();
        operations.put(operation, steps);
        return operation;
    }

    List<Step> stepsOf(String operation) {
        return Objects.requireNonNull(operations.get(operation), operation);
    }

    /** Runs the task of a thread or a worker, and records the first thing that any such task throws. */
    void play(Caller caller, Task task) {
        callers.add(caller);
        try {
            task.run();
            callers.remove(caller);
        } catch (Exception | AssertionError e) {
            thrown.compareAndSet(null, e);
        }
    }

    interface Task {
        void run() throws Exception;
    }

    void countEndedStep() {
        endedSteps.incrementAndGet();
    }

    /** Returns how many steps all threads and workers have ended. */
    long endedSteps() {
        return endedSteps.get();
    }

    @Nullable
    Throwable thrown() {
        return thrown.get();
    }

    /** Returns whether no caller is at work, and no lock is held or awaited. */
    boolean isEmpty(Locker observer) {
        return callers.isEmpty()
                && occupancies.keySet().stream()
                        .map(name -> observer.lock(qualify(name)).inspect())
                        .allMatch(lock -> lock.isFree() && lock.waiters().isEmpty());
    }

    String describe(Locker observer) {
        StringBuilder text = new StringBuilder();
        callers.stream().map(Caller::toString).sorted().forEach(caller -> text.append("\n  " + caller));
        for (String name : occupancies.keySet()) {
            String state = describe(observer, name);
            if (!Step.isRow(name) || !state.equals(UNUSED)) {
                text.append("\n  " + name + ": " + state);
            }
        }
        return text.toString();
    }

    private String describe(Locker observer, String name) {
        try {
            LockInfo lock = observer.lock(qualify(name)).inspect();
            List<String> holders = lock.holders().stream()
                    .map(holder -> holder.holder() + ":" + holder.share().mode())
                    .toList();
            List<String> waiters = lock.waiters().stream()
                    .map(waiter -> waiter.holder() + ":" + waiter.share().mode())
                    .toList();
            return "holders=" + holders + " waiters=" + waiters;
        } catch (LockException e) {
            return e.toString();
        }
    }
}

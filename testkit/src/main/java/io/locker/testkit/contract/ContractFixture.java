package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.process.LockTakerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** What one test of the contract works with: the clients it opens, the threads it starts, and the tidying up. */
final class ContractFixture {
    /** A lease that nobody loses by accident, also on a busy machine. */
    static final Duration LONG_LEASE = Duration.ofSeconds(15);

    /** A record and a session. */
    private static final int OF_ONE_HOLDER = 2;

    /**
     * By when a new client has removed what dead clients left. That includes its second clean-up, because a clock with
     * whole seconds can make a session look alive during the first.
     */
    private static final Duration CLEARED = Duration.ofMinutes(2);

    private static final AtomicLong SCENES = new AtomicLong();

    private final LockSubject subject;
    private final TimeSource clock;
    private final String name = "contract/" + SCENES.incrementAndGet();
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final TestThreadGroup testThreads;
    private boolean leavesSomethingToClear;

    ContractFixture(LockSubject subject, TimeSource clock) {
        this.subject = subject;
        this.clock = clock;
        testThreads = TestThreadGroup.current();
    }

    /** The name of the test's lock. */
    String name() {
        return name;
    }

    /** The clock by which leases end. */
    TimeSource clock() {
        return clock;
    }

    /** How much a coarse clock can add to a minimum hold time, or take from an age: once at each end. */
    Duration clockError() {
        return subject.clockUncertainty().multipliedBy(2);
    }

    /** Lets time pass on that clock. */
    void letPass(Duration time) {
        long end = clock.nanos() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - clock.nanos()) {
            Await.letPass(Duration.ofNanos(left));
        }
    }

    /**
     * Asserts that a hold stays valid for a time. A {@link SkippingTime} skips only while most of the lease is left, so
     * that a heartbeat has about as much real time to be answered as on any other clock.
     */
    void staysValid(Duration during, Hold hold) {
        if (!(clock instanceof SkippingTime skipping)) {
            Await.staysValid(during, hold);
            return;
        }
        long end = clock.nanos() + during.toNanos();
        long lease = 0;
        while (clock.nanos() - end < 0) {
            long remaining = hold.remaining().toNanos();
            lease = Math.max(lease, remaining);
            if (remaining > lease * 3 / 5) {
                skipping.skip(Duration.ofNanos(lease / 20));
            }
            Await.staysValid(Duration.ZERO, hold);
        }
    }

    /** The address for other processes; skips the test if there is none. */
    String address() {
        assumeTrue(subject.address().isPresent(), "No other process can reach this subject.");
        return subject.address().orElseThrow();
    }

    Client client(String holder) {
        return client(holder, LONG_LEASE);
    }

    Client client(String holder, Duration lease) {
        return client(LockerOptions.defaults().withHolder(holder).withLease(lease));
    }

    Client client(LockerOptions options) {
        Client client = subject.open(options.withTime(clock));
        clients.add(client);
        return client;
    }

    /** Skips the test unless the backend promises all of these. */
    void requires(Capability... needed) {
        Client client = clients.isEmpty() ? client("asks") : clients.getFirst();
        for (Capability capability : needed) {
            assumeTrue(
                    client.locker().capabilities().has(capability),
                    "The test requires a capability that the backend lacks. capability=" + capability);
        }
    }

    /** Skips the test if the backend promises this. */
    void requiresAbsenceOf(Capability capability) {
        Client client = clients.isEmpty() ? client("asks") : clients.getFirst();
        assumeTrue(
                !client.locker().capabilities().has(capability),
                "The test applies only to backends without this capability. capability=" + capability);
    }

    boolean isVersionedStore() {
        return subject instanceof VersionedLockSubject;
    }

    /** Skips the test unless the backend is fast enough for hundreds of writes. */
    void requiresManyWrites() {
        assumeTrue(subject.supportsManyWrites(), "The test needs more writes than the backend can handle.");
    }

    /** Freezes a process at a moment when that blocks no other client. */
    void freeze(LockTakerProcess process) {
        subject.betweenWrites(process::freeze);
    }

    /** Skips the test unless the subject can do all of this harm. */
    void requires(Fault... needed) {
        for (Fault fault : needed) {
            assumeTrue(subject.faults().contains(fault), "The subject cannot inject this fault. fault=" + fault);
        }
        leavesSomethingToClear();
    }

    /** Runs something on a thread of its own. */
    <T> CompletableFuture<T> start(Callable<T> work) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        outcome.complete(work.call());
                    } catch (Throwable failure) {
                        outcome.completeExceptionally(failure);
                    }
                },
                "contract-" + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
        return outcome;
    }

    /** Interrupts what was started last. */
    void interruptLast() {
        threads.getLast().interrupt();
    }

    /** Waits until as many claims as given stand in the queue of the test's lock. */
    void awaitWaiters(Client observer, int count) {
        if (count > 0) {
            requires(Capability.FIFO);
        }
        Await.until(
                count + " waiters",
                () -> observer.lock(name).inspect().waiters().size() == count);
    }

    /**
     * Says that after this test something may be left of the dead, or of what falls due later: a client that comes then
     * clears it away. Without this, everything must be gone as soon as the clients have closed.
     */
    void leavesSomethingToClear() {
        leavesSomethingToClear = true;
    }

    /** Reports what the backend still keeps. */
    List<String> leftovers() {
        assumeTrue(subject.leftovers().isPresent(), "The subject cannot list leftover state.");
        return subject.leftovers().orElseThrow();
    }

    /** Closes everything, and fails if something was left behind or a thread died. */
    void end() throws InterruptedException {
        try {
            tidyUp();
        } finally {
            subject.close();
        }
    }

    private void tidyUp() throws InterruptedException {
        if (!subject.faults().isEmpty()) {
            clients.forEach(this::heal);
        }
        clients.forEach(client -> client.locker().close());
        // A closing client of a versioned store leaves keys to others if its time runs out, or a write is in flight.
        leavesSomethingToClear |= isVersionedStore();
        List<Throwable> deaths = new ArrayList<>();
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join(Await.SOON.toMillis());
            if (thread.isAlive()) {
                deaths.add(new AssertionError("A test thread did not terminate. thread=" + thread.getName()));
            }
        }
        if (subject.leftovers().isPresent()) {
            if (leavesSomethingToClear && !leftovers().isEmpty()) {
                clearAway();
            }
            awaitNothingLeft();
        }
        deaths.addAll(testThreads.deaths());
        if (!deaths.isEmpty()) {
            throw new AssertionError(
                    "Test threads failed or did not terminate. count=" + deaths.size(), deaths.getFirst());
        }
    }

    private void clearAway() throws InterruptedException {
        Client janitor = client("janitor");
        Hold present = janitor.lock("janitor").acquire(within(Await.SOON));
        try {
            Await.until(
                    CLEARED,
                    "only the janitor is left",
                    () -> countLocks(janitor) == 1 && leftovers().size() <= OF_ONE_HOLDER);
        } finally {
            present.close();
            janitor.locker().close();
        }
    }

    /**
     * With a coarse clock or none, the janitor's first check may come too early to find a session dead. An inspection
     * repeats the check, which would otherwise take another minute.
     */
    private int countLocks(Client janitor) {
        List<LockName> names = janitor.locker().names("", "", 2);
        if (isVersionedStore()) {
            names.stream()
                    .filter(left -> !left.value().equals("janitor"))
                    .forEach(left -> janitor.lock(left.value()).inspect());
        }
        return names.size();
    }

    /** Waits until the backend keeps nothing any more. */
    void awaitNothingLeft() {
        try {
            Await.until("nothing left behind", () -> leftovers().isEmpty());
        } catch (AssertionError late) {
            throw new AssertionError("The backend has leftover state. left=" + leftovers(), late);
        }
    }

    private void heal(Client client) {
        if (subject.faults().contains(Fault.FAILED_BEATS)) {
            client.faults().failBeats(0);
        }
        if (subject.faults().contains(Fault.PAUSE)) {
            client.faults().resume();
        }
        if (subject.faults().contains(Fault.CUT_OFF)) {
            client.faults().reconnect();
        }
        if (subject.faults().contains(Fault.LOST_REPLIES)) {
            client.faults().loseReplies(0);
        }
        if (subject.faults().contains(Fault.SLOW_REPLIES)) {
            client.faults().delayReplies(Duration.ZERO);
        }
    }

    void requiresJobs(Client client) {
        assumeTrue(
                subject.supportsJobs(client.locker().capabilities()), "The backend cannot store a value with a lock.");
    }
}

package io.locker.cli.demo;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.internal.concurrent.Futures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Directs the acts: gives each person a task, and freezes and resumes processes. Only the events show the outcome. */
final class ActDirector implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final int LONGEST_STEP = 60;
    private static final int LOOK_AGAIN = 10;

    private final String at;
    private final EventLog log;
    private final LuggageBox locker;
    private final Pace pace = new Pace();
    private final Locker locks;
    private final List<PersonProcessHandle> people = new CopyOnWriteArrayList<>();
    /** Names of locks that no other demo has, so that several can use one backend. */
    private final String prefix = "locker-demo/" + UUID.randomUUID() + "/";

    /** Opens the backend. */
    ActDirector(String at, EventLog log) {
        this.at = at;
        this.log = log;
        locker = new LuggageBox(log);
        locks = CliLockerFactory.open(at, LEASE);
    }

    /** Starts the processes of those who take part. */
    void start(List<Act> acts) throws IOException {
        List<String> names = new ArrayList<>(acts.getLast().people());
        if (acts.contains(Act.MERGING)) {
            names.add(Act.GUEST);
        }
        for (String name : names) {
            people.add(PersonProcessHandle.start(
                    name, new PersonProcessHandle.Station(log, locker, pace, this::canBeUsed), at));
        }
    }

    /** Performs an act. */
    void perform(Act act) throws InterruptedException {
        for (PersonProcessHandle person : people.subList(0, act.people().size())) {
            await(person.ready());
        }
        locker.empty(act == Act.TOKEN || act == Act.MERGING);
        pace.begin(act);
        log.begin(act);
        switch (act) {
            case NO_LOCK -> withoutLock(act);
            case LEASE, TOKEN -> withSleep(act);
            case MERGING -> together(act);
        }
        log.end();
    }

    private void withoutLock(Act act) throws InterruptedException {
        CompletableFuture<Void> alice = people.getFirst().perform(act, prefix, 5);
        await(people.get(1).perform(act, prefix, 5));
        await(alice);
    }

    /** Freezes the sleeper before the others start, so that it cannot block them within the backend. */
    private void withSleep(Act act) throws InterruptedException {
        PersonProcessHandle sleeper = people.getFirst();
        CompletableFuture<Void> asleep = sleeper.fallAsleep();
        CompletableFuture<Void> late = sleeper.perform(act, prefix + act, 1);
        await(asleep);
        await(people.get(1).perform(act, prefix + act, 2));
        sleeper.wakeUp();
        await(late);
    }

    /** The guest has the lock until all the others wait for it. */
    private void together(Act act) throws InterruptedException {
        String name = prefix + act;
        PersonProcessHandle guest = people.getLast();
        CompletableFuture<Void> busy = guest.stay();
        CompletableFuture<Void> _ = guest.perform(Act.LEASE, name, 1);
        await(busy);
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (PersonProcessHandle person : people.subList(0, act.people().size())) {
            all.add(person.perform(act, name, 3));
            awaitWaiters(name, all.size());
        }
        guest.kill();
        for (CompletableFuture<Void> one : all) {
            await(one);
        }
    }

    /** Says whether anybody can take a lock: a process that is frozen in the middle of a write may prevent it. */
    private boolean canBeUsed() throws InterruptedException {
        CompletableFuture<Release> probe =
                locks.lock(prefix + "probe").acquireAsync().thenCompose(Hold::releaseAsync);
        try {
            probe.get(1, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        }
    }

    private void awaitWaiters(String name, int count) throws InterruptedException {
        long began = System.nanoTime();
        while (locks.lock(name).inspect().waiters().size() < count) {
            if (System.nanoTime() - began > Duration.ofSeconds(LONGEST_STEP).toNanos()) {
                throw tooLate();
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN);
        }
    }

    private static void await(CompletableFuture<Void> done) throws InterruptedException {
        try {
            done.get(LONGEST_STEP, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw tooLate();
        } catch (ExecutionException e) {
            Futures.rethrowIfUnchecked(e.getCause());
            throw new IllegalStateException(e.getCause());
        }
    }

    private static CommandException tooLate() {
        return new CommandException(
                ExitCode.UNEXPECTED, "The demo timed out waiting for its next event. waitedSeconds=" + LONGEST_STEP);
    }

    /** Kills all that was started; what they held ends with their leases. Any thread may do it, and more than once. */
    @Override
    public void close() {
        people.forEach(PersonProcessHandle::close);
        locks.close();
    }
}

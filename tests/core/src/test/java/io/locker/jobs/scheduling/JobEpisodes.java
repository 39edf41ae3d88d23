package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** What happens to a {@link JobWorld}: one random episode after another, with a quiet time after each. */
final class JobEpisodes {
    private static final List<Episode> EPISODES = List.of(Episode.values());
    private static final List<Integer> GAPS = List.of(2, 2, 3, 3, 5, 10, 15, 90);

    /** The episodes so far, for the message of a failure. */
    final List<String> story = new ArrayList<>();

    private final JobWorld world;
    private final Random random;

    enum Episode {
        DEPLOY,
        NEW_SCHEDULE,
        ROLLBACK,
        NEW_SCHEDULE_IN_OUTAGE,
        DOWNTIME,
        PAUSE,
        PAUSE_IN_DOWNTIME,
        OUTAGE,
        PAUSE_IN_OUTAGE,
        OUTAGE_WITH_BUSY_SCHEDULERS,
        BUSY_SCHEDULERS,
        LONG_RUN,
        KILLED_RUN,
        STRANGER,
        SHEDLOCK
    }

    JobEpisodes(JobWorld world) {
        this.world = world;
        random = world.random;
    }

    void playFor(Duration time) {
        startSome(Duration.ZERO);
        while (world.now().compareTo(time) < 0) {
            world.passUntilJustBeforeTick();
            world.pass(3 + random.nextInt(ticks(1)));
            Episode episode = EPISODES.get(random.nextInt(EPISODES.size()));
            story.add(episode + " at " + JobWorld.START.plus(world.now()) + " every " + world.gap + " on "
                    + world.up.size());
            play(episode);
            world.pass(3);
            world.readersLag = false;
        }
    }

    private void play(Episode episode) {
        switch (episode) {
            case DEPLOY -> roll(() -> {});
            case NEW_SCHEDULE -> {
                changeSchedule();
                roll(() -> {});
            }
            case ROLLBACK -> rollBack();
            case NEW_SCHEDULE_IN_OUTAGE -> {
                changeSchedule();
                roll(() -> outage(() -> world.pass(1 + random.nextInt(6))));
            }
            case DOWNTIME -> downtime(() -> world.pass(upTo(45)));
            case PAUSE -> pause(upTo(40));
            case PAUSE_IN_DOWNTIME ->
                downtime(() -> {
                    world.pass(upTo(40));
                    pause(upTo(40));
                    world.pass(upTo(5));
                });
            case OUTAGE -> outage(() -> world.pass(upTo(4)));
            case PAUSE_IN_OUTAGE -> pauseInOutage();
            case OUTAGE_WITH_BUSY_SCHEDULERS -> {
                outage(() -> {
                    world.pass(1);
                    occupy(1 + random.nextInt(8));
                    world.pass(1);
                });
                world.pass(8);
            }
            case BUSY_SCHEDULERS -> world.pass(occupy(upTo(14)));
            case LONG_RUN -> longRun();
            case KILLED_RUN -> killRun();
            case STRANGER -> holdAsStranger(upTo(3));
            case SHEDLOCK -> visitShedLock();
        }
    }

    private int ticks(int count) {
        return (int) world.gap.toMinutes() * count;
    }

    /** Returns a number of minutes that spans at most so many ticks. */
    private int upTo(int ticks) {
        return 1 + random.nextInt(Math.min(ticks(ticks), 900));
    }

    private void startSome(Duration catchUp) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            world.newInstance().startWithLockedJob(catchUp);
        }
    }

    private void changeSchedule() {
        world.readersLag = true;
        world.gap = Duration.ofMinutes(GAPS.get(random.nextInt(GAPS.size())));
    }

    /** Replaces the instances one by one. */
    private void roll(Runnable atFirstOverlap) {
        List<SimulatedInstance> old = List.copyOf(world.up);
        for (SimulatedInstance each : old) {
            world.newInstance().startWithLockedJob(Duration.ZERO);
            world.pass(random.nextInt(5));
            if (each.equals(old.get(0))) {
                atFirstOverlap.run();
            }
            world.stop(each);
        }
    }

    private void rollBack() {
        Duration before = world.gap;
        changeSchedule();
        SimulatedInstance canary = world.newInstance();
        canary.startWithLockedJob(Duration.ZERO);
        world.pass(1 + random.nextInt(20));
        world.stop(canary);
        world.gap = before;
    }

    void downtime(Runnable meanwhile) {
        List.copyOf(world.up).forEach(world::stop);
        world.readersLag = true;
        meanwhile.run();
        startSome(random.nextBoolean() ? Duration.ofHours(6) : Duration.ZERO);
    }

    private void pause(int minutes) {
        world.setPaused(true);
        world.pass(minutes);
        world.setPaused(false);
    }

    /** Begins with a tick, at one of its requests. */
    void outage(Runnable meanwhile) {
        world.passUntilJustBeforeTick();
        SimulatedStore.Outage outage = new SimulatedStore.Outage(random.nextBoolean());
        int afterWrites = random.nextBoolean() ? 0 : random.nextInt(10);
        world.after(Duration.ofSeconds(39), () -> world.store.fail(outage, afterWrites));
        world.errorsOfOutage.clear();
        Duration from = world.now();
        meanwhile.run();
        recoverFromOutageSince(from);
        world.pass(3);
        assertThat(world.errorsOfOutage.values()).as("errors of one outage").allMatch(count -> count == 1);
    }

    private void pauseInOutage() {
        world.passUntilJustBeforeTick();
        Duration from = world.now();
        world.store.fail(new SimulatedStore.Outage(false), 0);
        world.pass(1 + upTo(2));
        world.setPaused(true);
        world.pass(upTo(2));
        recoverFromOutageSince(from);
        world.pass(upTo(2));
        world.setPaused(false);
    }

    private void recoverFromOutageSince(Duration from) {
        world.causes.held(CauseLedger.Cause.OUTAGE, from, world.now());
        world.store.recover();
    }

    /** Another program holds the job's lock. */
    void holdAsStranger(int minutes) {
        world.causes.held(CauseLedger.Cause.STRANGER, world.now(), world.now().plusMinutes(minutes));
        Hold hold = world.operator
                .client()
                .lock(JobWorld.JOB)
                .tryAcquire(AcquireOptions.defaults().purpose("repair"))
                .orElseThrow();
        world.pass(minutes);
        hold.close();
    }

    /** The job then runs undisturbed for more than an hour. */
    private void killRun() {
        world.passUntilJustBeforeTick();
        world.longRun = Optional.of(Duration.ofMinutes(1));
        world.pass(1);
        world.killRunner();
        world.newInstance().startWithLockedJob(Duration.ZERO);
        world.pass(65);
    }

    /** Occupies the scheduler of some instances, or of all, and returns for how many minutes. */
    private int occupy(int minutes) {
        boolean all = random.nextBoolean();
        world.up.stream()
                .filter(instance -> all || random.nextBoolean())
                .forEach(instance -> instance.occupy(Duration.ofMinutes(minutes)));
        return minutes;
    }

    private void longRun() {
        world.passUntilJustBeforeTick();
        int minutes = upTo(3);
        world.longRun = Optional.of(Duration.ofMinutes(minutes).plusSeconds(30));
        world.pass(minutes + 2L);
    }

    /** The move from ShedLock, backwards and forwards. Both kinds of instance run the job for a while. */
    private void visitShedLock() {
        List<SimulatedInstance> old = List.copyOf(world.up);
        SimulatedInstance shedLock = world.newInstance();
        shedLock.startWithShedLock();
        longRun();
        world.pass(upTo(5));
        old.forEach(world::stop);
        world.pass(upTo(60));
        startSome(Duration.ZERO);
        world.pass(upTo(5));
        world.stop(shedLock);
    }
}

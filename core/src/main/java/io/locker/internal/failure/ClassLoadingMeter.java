package io.locker.internal.failure;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Records when the JVM was loading classes, for as long as a call watches. This class is thread-safe. */
public final class ClassLoadingMeter {
    /** How many nanoseconds the meter remembers. */
    static final long MEMORY = 12_000_000_000L;

    private static final long INTERVAL = 250_000_000L;

    /** A running program loads a class now and then. One that starts exceeds ten a second, even if it is throttled. */
    private static final long MAX_NANOS_PER_CLASS = 100_000_000L;

    private final TimeSource time;
    private final @Nullable ClassCounter simulated;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private @Nullable Sampler sampler;
    private int watchers;
    private volatile boolean slow;

    /** A clock that simulates class loading as well as time. */
    public interface ClassCounter extends TimeSource {
        /** Returns how many classes have been loaded so far. */
        long loadedClasses();
    }

    private record Sample(long at, long classes) {}

    /** How many nanoseconds of a period the meter has observed, and in how many of those the JVM was loading. */
    record Reading(long observed, long loading) {}

    private ClassLoadingMeter(TimeSource time, @Nullable ClassCounter simulated) {
        this.time = time;
        this.simulated = simulated;
    }

    /** Returns an idle meter; null for a clock other than the system's, whose runs must not depend on the JVM. */
    public static @Nullable ClassLoadingMeter on(TimeSource time) {
        if (time.equals(TimeSource.system())) {
            return new ClassLoadingMeter(time, null);
        }
        return time instanceof ClassCounter counter ? new ClassLoadingMeter(time, counter) : null;
    }

    TimeSource time() {
        return time;
    }

    /** Returns whether the JVM has ever been loading for half of the time that the meter remembers. */
    boolean isSlow() {
        return slow;
    }

    /** Records that the JVM is slow, as this meter or an earlier one has found. */
    public void markSlow() {
        slow = true;
    }

    /** Adds a watcher. Sampling begins only after the delay, so that a quick call does not pay for it. */
    synchronized void watch(long delay) {
        if (watchers++ == 0) {
            sampler = new Sampler();
            sampler.timer = time.at(time.nanos() + delay, sampler);
        }
    }

    synchronized void unwatch() {
        if (--watchers == 0 && sampler != null) {
            if (sampler.timer != null) {
                sampler.timer.cancel();
            }
            sampler = null;
            samples.clear();
        }
    }

    /** Returns the reading for the given number of nanoseconds before now. */
    synchronized Reading last(long period) {
        long from = time.nanos() - period;
        long observed = 0;
        long loading = 0;
        Sample previous = null;
        for (Sample sample : samples) {
            if (previous != null && sample.at - from > 0) {
                long length = sample.at - previous.at;
                long overlap = Math.min(length, sample.at - from);
                observed += overlap;
                loading += (sample.classes - previous.classes) * MAX_NANOS_PER_CLASS >= length ? overlap : 0;
            }
            previous = sample;
        }
        return new Reading(observed, loading);
    }

    private synchronized void add(Sampler source, long classes) {
        if (source.equals(sampler)) {
            long now = time.nanos();
            samples.add(new Sample(now, classes));
            while (samples.size() > 1 + MEMORY / INTERVAL) {
                samples.remove();
            }
            if (last(MEMORY).loading() >= MEMORY / 2) {
                markSlow();
            }
            source.timer = time.at(now + INTERVAL, source::sample);
        }
    }

    /** A runtime without the module {@code java.management} never appears to load classes. */
    private static long loadedClasses() {
        try {
            return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        } catch (LinkageError | RuntimeException unavailable) {
            return 0;
        }
    }

    /** Takes the samples from the first watcher's arrival until the last has left. */
    private final class Sampler implements Runnable {
        TimeSource.@Nullable Timer timer;

        /** The JVM's first count loads classes itself, which must not delay the other timers. */
        @Override
        public void run() {
            if (simulated == null) {
                DaemonThreads.start("locker-cold-start", this::sample);
            } else {
                sample();
            }
        }

        void sample() {
            add(this, simulated == null ? loadedClasses() : simulated.loadedClasses());
        }
    }
}

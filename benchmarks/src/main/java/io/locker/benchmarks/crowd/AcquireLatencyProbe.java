package io.locker.benchmarks.crowd;

import io.locker.benchmarks.lab.Samples;
import io.locker.statemachine.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** A client that times one uncontended acquire after another, while the node is under load. */
final class AcquireLatencyProbe implements AutoCloseable {
    private static final int ENDS_WITHIN_SECONDS = 60;

    private final SimulatedSessions crowd;
    private final ConcurrentLinkedQueue<Acquire> acquires = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean ends;
    private long names;
    private long countsFrom = System.nanoTime();

    private record Acquire(long begin, long nanos) {}

    private AcquireLatencyProbe(SimulatedSessions crowd) {
        this.crowd = crowd;
    }

    /** Begins; each that begins on a node has a prefix of its own. */
    static AcquireLatencyProbe start(String address, String prefix) {
        SimulatedSessions alone =
                SimulatedSessions.connect(address, new SimulatedSessions.Size(prefix, 1, 1), event -> {});
        alone.open();
        AcquireLatencyProbe probe = new AcquireLatencyProbe(alone);
        new Thread(probe::run, "probe").start();
        return probe;
    }

    private void run() {
        try {
            while (!ends) {
                cycle();
            }
            ended.complete(null);
        } catch (Throwable e) {
            ended.completeExceptionally(e);
        }
    }

    private void cycle() throws Exception {
        names++;
        var acquire = crowd.acquire(0, "probe/lock-" + names);
        long begin = System.nanoTime();
        Reply reply = crowd.lineOf(0).carry(acquire);
        acquires.add(new Acquire(begin, System.nanoTime() - begin));
        if (!(reply instanceof Reply.Granted)) {
            throw new IllegalStateException("An uncontended lock was not granted. reply=" + reply);
        }
        Reply _ = crowd.lineOf(0).carry(crowd.release(0, acquire.claim().id().number()));
    }

    /** Forgets all acquires that have begun, including one that an earlier step, such as a collection, still delays. */
    void restart() {
        countsFrom = System.nanoTime();
    }

    /** Returns how long acquires took since the last call. */
    Samples take() {
        var taken = LongStream.builder();
        for (Acquire each = acquires.poll(); each != null; each = acquires.poll()) {
            if (each.begin - countsFrom >= 0) {
                taken.add(each.nanos);
            }
        }
        return Samples.of(taken.build());
    }

    @Override
    public void close() {
        ends = true;
        try {
            ended.orTimeout(ENDS_WITHIN_SECONDS, TimeUnit.SECONDS).join();
        } finally {
            crowd.close();
        }
    }
}

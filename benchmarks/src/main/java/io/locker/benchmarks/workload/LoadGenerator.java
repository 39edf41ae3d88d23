package io.locker.benchmarks.workload;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.lab.ChildState;
import io.locker.benchmarks.lab.Command;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Runs a workload in a child process, and records the times of each cycle. Every thread makes at least one cycle.
 *
 * @param workload what the threads do
 * @param clients the ids of the clients
 * @param name the shared lock, or the beginning of the names
 * @param seed for the times outside the lock
 * @param time after which no cycle begins
 * @param cycles after which a thread stops sooner
 */
record LoadGenerator(Workload workload, List<String> clients, String name, int seed, Duration time, int cycles)
        implements Command<LoadGenerator.Timings> {
    /**
     * What one process did. Times are of {@link System#nanoTime()}, which on Linux all processes of a machine share.
     *
     * @param threads for each thread, four times for each cycle: the start and end of its acquire and of its release
     * @param allocated the bytes that all threads of the process allocated meanwhile
     * @param processorNanos its processor time meanwhile, with the compilers and the garbage collector
     */
    record Timings(long begin, List<long[]> threads, long allocated, long processorNanos) implements Serializable {}

    @Override
    public Timings run(ChildState state) throws Exception {
        List<ComparedClient> threads = new ArrayList<>();
        for (String client : clients) {
            for (int thread = 0; thread < workload.threads(); thread++) {
                threads.add(forThread(state, client, thread));
            }
        }
        Map<Long, Long> allocated = allocatedByThread();
        long used = processorNanos();
        long begin = System.nanoTime();
        List<Callable<long[]>> tasks = new ArrayList<>();
        for (ComparedClient client : threads) {
            int thread = tasks.size();
            tasks.add(() -> cycle(client, thread, begin + time.toNanos()));
        }
        List<long[]> times = new ArrayList<>();
        for (Future<long[]> task : state.threads().invokeAll(tasks)) {
            times.add(task.get());
        }
        return new Timings(begin, times, allocatedSince(allocated), processorNanos() - used);
    }

    private static ComparedClient forThread(ChildState state, String client, int thread) throws Exception {
        String id = client + "/" + thread;
        if (state.find(ComparedClient.class, id).isEmpty()) {
            state.put(
                    ComparedClient.class,
                    id,
                    state.get(ComparedClient.class, client).forOneThread());
        }
        return state.get(ComparedClient.class, id);
    }

    private long[] cycle(ComparedClient client, int thread, long end) throws Exception {
        String own = name + "-" + thread + "-";
        ComparedLock same = switch (workload.names()) {
            case NEW -> null;
            case OWN -> client.lock(own);
            case SHARED -> client.sharedLock(name);
        };
        SplittableRandom random = new SplittableRandom(((long) seed << Integer.SIZE) + thread);
        long work = workload.work().toNanos();
        LongStream.Builder times = LongStream.builder();
        int count = 0;
        long asked = System.nanoTime();
        do {
            ComparedLock lock = same == null ? client.lock(own + count) : same;
            lock.acquire();
            long granted = System.nanoTime();
            long left = pause(granted, work);
            lock.release();
            long released = System.nanoTime();
            times.add(asked).add(granted).add(left).add(released);
            asked = work == 0 ? released : pause(released, random.nextLong(2 * work));
        } while (++count < cycles && asked - end < 0);
        return times.build().toArray();
    }

    /** Waits, as for a database, and returns the time. Work that computes would take the processors from the locks. */
    private static long pause(long begin, long nanos) {
        long now = System.nanoTime();
        while (now - begin < nanos) {
            LockSupport.parkNanos(nanos - (now - begin));
            now = System.nanoTime();
        }
        return now;
    }

    private static long processorNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    private static Map<Long, Long> allocatedByThread() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long[] ids = threads.getAllThreadIds();
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        return IntStream.range(0, ids.length).boxed().collect(Collectors.toMap(i -> ids[i], i -> bytes[i]));
    }

    private static long allocatedSince(Map<Long, Long> earlier) {
        return allocatedByThread().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - earlier.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }
}

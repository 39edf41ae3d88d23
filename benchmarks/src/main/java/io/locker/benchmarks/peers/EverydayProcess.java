package io.locker.benchmarks.peers;

import com.sun.management.ThreadMXBean;
import io.locker.api.BackendUnavailableException;
import io.locker.benchmarks.lab.BenchmarkedLock;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;

/**
 * A client process of the everyday benchmark. It has one client for each {@link Network}, so that its code is compiled
 * only once for all workloads. It answers each line of its input with one line, and ends with its input.
 *
 * <ul>
 *   <li>{@code names NETWORK THREADS NANOS PREFIX}: the number of cycles, and the nanoseconds that they took.
 *   <li>{@code turns NETWORK END WORK_NANOS NAME}: for each hold, the times of its grant and of its release.
 *   <li>{@code allocated}: the bytes that all threads have allocated since the last such line.
 * </ul>
 */
final class EverydayProcess {
    private static final int OPEN_ATTEMPTS = 4;

    private final Map<Network, ComparedLocks> clients = new EnumMap<>(Network.class);
    private final Map<Network, List<ComparedLocks>> clientsOfThreads = new EnumMap<>(Network.class);
    private final Map<Long, Long> allocatedByThread = new HashMap<>();
    /** Its threads never end, because their counts of time and memory would end with them. */
    private final ExecutorService pool = Executors.newFixedThreadPool(Workload.NEW_NAMES_16.threads());

    private EverydayProcess() {}

    /** Takes the library, the lease, and an address for each network. */
    public static void main(String[] args) {
        PrintStream answers = System.out;
        System.setOut(System.err);
        LogManager.getLogManager().reset();
        try {
            EverydayProcess process = new EverydayProcess();
            ComparedLibrary library = ComparedLibrary.valueOf(args[0]);
            Optional<Duration> lease = Optional.of(Duration.parse(args[1]));
            process.clients.put(Network.LOOPBACK, open(library, args[2], lease));
            process.clients.put(Network.DELAYED, open(library, args[3], lease));
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                answers.println(process.answer(line.split(" ", -1)));
            }
        } catch (Throwable e) {
            e.printStackTrace(System.err);
        }
        // Some clients have threads that would keep this process alive.
        Runtime.getRuntime().halt(1);
    }

    /** Four JVMs that start at once can need longer to load their classes than a client's default timeout allows. */
    private static ComparedLocks open(ComparedLibrary library, String address, Optional<Duration> lease)
            throws Exception {
        for (int attempt = 1; attempt < OPEN_ATTEMPTS; attempt++) {
            try {
                return library.open(address, lease);
            } catch (BackendUnavailableException | TimeoutException e) {
                System.err.println("Failed to open the client; retrying. peer=" + library.title() + " why=" + e);
            }
        }
        return library.open(address, lease);
    }

    private String answer(String[] words) throws Exception {
        return switch (words[0]) {
            case "names" -> newNames(clients(words[1], Integer.parseInt(words[2])), Long.parseLong(words[3]), words[4]);
            case "turns" ->
                turns(clients(words[1], 1).get(0).lock(words[4]), Long.parseLong(words[2]), Long.parseLong(words[3]));
            case "allocated" -> Long.toString(allocated());
            default -> throw new IllegalArgumentException("There is no such command. command=" + words[0]);
        };
    }

    private List<ComparedLocks> clients(String networkName, int threads) throws Exception {
        Network network = Network.valueOf(networkName);
        List<ComparedLocks> opened = clientsOfThreads.computeIfAbsent(network, first -> new ArrayList<>());
        while (opened.size() < threads) {
            opened.add(Objects.requireNonNull(clients.get(network)).forOneThread());
        }
        return opened.subList(0, threads);
    }

    private String newNames(List<ComparedLocks> threads, long nanos, String prefix) throws Exception {
        long begin = System.nanoTime();
        List<Callable<Long>> tasks = new ArrayList<>();
        for (ComparedLocks locks : threads) {
            String ownPrefix = prefix + "-" + tasks.size() + "-";
            tasks.add(() -> cycle(locks, ownPrefix, begin + nanos));
        }
        long cycles = 0;
        for (Future<Long> task : pool.invokeAll(tasks)) {
            cycles += task.get();
        }
        return cycles + " " + (System.nanoTime() - begin);
    }

    private static long cycle(ComparedLocks locks, String prefix, long end) throws Exception {
        long cycles = 0;
        do {
            BenchmarkedLock lock = locks.lock(prefix + cycles++);
            lock.enter();
            lock.leave();
        } while (System.nanoTime() - end < 0);
        return cycles;
    }

    private static String turns(BenchmarkedLock lock, long end, long workNanos) throws Exception {
        StringJoiner times = new StringJoiner(" ");
        do {
            lock.enter();
            long granted = System.nanoTime();
            work(workNanos);
            long left = System.nanoTime();
            lock.leave();
            times.add(Long.toString(granted)).add(Long.toString(left));
            work(workNanos);
        } while (System.nanoTime() - end < 0);
        return times.toString();
    }

    /** Waits, as for a database. Work that computes would take the processors from the locks that are measured. */
    private static void work(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private long allocated() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long[] ids = threads.getAllThreadIds();
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        long sum = 0;
        for (int i = 0; i < ids.length; i++) {
            sum += Math.max(0, bytes[i] - allocatedByThread.getOrDefault(ids[i], 0L));
            allocatedByThread.put(ids[i], bytes[i]);
        }
        return sum;
    }
}

import io.locker.Locker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/** The Java part of the script "run". Arguments: address, callers, warm-up and measured seconds. */
final class Holds {
    private Holds() {}

    public static void main(String[] arguments) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        LongAdder count = new LongAdder();
        CountDownLatch start = new CountDownLatch(1);
        try (Locker locker = Locker.open(arguments[0])) {
            List<Future<?>> callers = new ArrayList<>();
            for (int caller = 0; caller < Integer.parseInt(arguments[1]); caller++) {
                String name = "benchmark/" + caller;
                callers.add(threads.submit(() -> {
                    start.await();
                    while (!threads.isShutdown()) {
                        locker.lock(name).acquire().close();
                        count.increment();
                    }
                    return null;
                }));
            }
            start.countDown();
            Thread.sleep(1_000 * Long.parseLong(arguments[2]));
            measure(count, Duration.ofSeconds(Long.parseLong(arguments[3])));
            threads.shutdown();
            for (Future<?> caller : callers) {
                caller.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    private static void measure(LongAdder count, Duration time) throws InterruptedException {
        long first = count.sum();
        long began = System.nanoTime();
        Duration used = processorTime();
        Thread.sleep(time.toMillis());
        long holds = count.sum() - first;
        long rate = Math.round(1e9 * holds / (System.nanoTime() - began));
        System.out.println(rate + " " + processorTime().minus(used).toNanos() / 1_000 / holds);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}

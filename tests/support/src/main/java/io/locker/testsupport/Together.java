package io.locker.testsupport;

import io.locker.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Lets instances of an application take the same step at the same moment. */
public final class Together {
    /**
     * What each instance does.
     *
     * @param <T> the type of the instances
     */
    public interface Step<T> {
        /**
         * Takes the step.
         *
         * @param instance one of the instances
         * @throws Exception if the step fails
         */
        void take(T instance) throws Exception;
    }

    private Together() {}

    /**
     * Takes a step on one thread for each instance, and waits for all.
     *
     * @param <T> the type of the instances
     * @param instances the instances
     * @param step what each does
     * @throws ExecutionException if a step fails
     */
    public static <T> void run(List<T> instances, Step<T> step) throws ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        CyclicBarrier start = new CyclicBarrier(instances.size());
        try {
            List<Future<?>> steps = new ArrayList<>();
            for (T instance : instances) {
                steps.add(threads.submit(() -> {
                    start.await();
                    step.take(instance);
                    return null;
                }));
            }
            for (Future<?> each : steps) {
                Await.get(each, Await.EVENTUALLY);
            }
        } finally {
            threads.shutdownNow();
        }
    }
}

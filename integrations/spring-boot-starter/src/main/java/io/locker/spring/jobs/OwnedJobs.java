package io.locker.spring.jobs;

import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.scheduling.ApplicationId;
import io.locker.jobs.scheduling.JobOwnership;
import io.locker.spring.method.LockedMethod;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Claims the scheduled jobs for this application while its context runs. A refusal fails the start before the web
 * server and the scheduler begin.
 */
final class OwnedJobs implements SmartLifecycle {
    private final ConfigurableListableBeanFactory beans;
    private final Collection<BeanJob> jobs;

    /** Null unless the context runs. Finding the main class takes time, so a context without jobs does not. */
    private final AtomicReference<@Nullable SingletonSupplier<JobOwnership>> ownership = new AtomicReference<>();

    private volatile @Nullable JobClient client;

    /** Takes a live view of the jobs. */
    OwnedJobs(ConfigurableListableBeanFactory beans, Collection<BeanJob> jobs) {
        this.beans = beans;
        this.jobs = jobs;
    }

    static Optional<String> applicationName(ConfigurableListableBeanFactory beans) {
        return Stream.of("${locker.application:}", "${spring.application.name:}")
                .flatMap(placeholder -> Stream.ofNullable(beans.resolveEmbeddedValue(placeholder)))
                .filter(name -> !name.isBlank() && !name.startsWith("${"))
                .findFirst();
    }

    private String mainClass() {
        return Stream.of(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .map(type -> ClassUtils.getUserClass(type).getName())
                .findFirst()
                .orElse("");
    }

    @Override
    public void start() {
        ownership.set(SingletonSupplier.of(
                () -> new JobOwnership(new ApplicationId(applicationName(beans).orElse(""), mainClass()))));
        try {
            jobs.forEach(this::claim);
        } catch (RuntimeException refused) {
            stop();
            throw refused;
        }
    }

    /** Claims a job, unless the context has yet to start, or nothing schedules the job. */
    void claim(BeanJob job) {
        SingletonSupplier<JobOwnership> current = ownership.get();
        if (current != null
                && job.timetable().isEnabled()
                && beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0) {
            LockJob scheduled = job.scheduled().job();
            client = scheduled.client();
            try {
                current.obtain().claim(scheduled);
            } catch (IllegalStateException e) {
                throw LockedMethod.refusal(job.method().method(), String.valueOf(e.getMessage()), e);
            }
        }
    }

    /** Waits for the releases, because a hold would keep the client of a stopped context connected. */
    @Override
    public void stop() {
        SingletonSupplier<JobOwnership> ended = ownership.getAndSet(null);
        JobClient used = client;
        if (ended != null && used != null) {
            CompletableFuture<?> released = ended.obtain().release();
            if (!used.backlog().isInOutage()) {
                used.time().await(used.time().nanos() + used.requestTimeout().toNanos(), released);
            }
        }
    }

    @Override
    public boolean isRunning() {
        return ownership.get() != null;
    }

    /** Stops just before the client is suspended. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE + 1;
    }
}

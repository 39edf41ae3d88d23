package io.locker.spring;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.jobs.JobTask;
import io.locker.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * An application whose job takes 5 ms and is due every second. It prints {@code tick N} after each call of the
 * scheduler, and {@code ran N} at the start of each run. If a call leaves no time for another attempt, it prints
 * {@code late N} for its tick and those that have passed since. After a line of input, its next run hangs.
 */
@EnableScheduling
@ImportAutoConfiguration(LockerAutoConfiguration.class)
class TickingInstance {
    private static volatile long tick;
    private static volatile boolean hangs;

    static class Report {
        @Scheduled(cron = "* * * * * *")
        @LockedJob("report")
        void run() {
            System.out.println("ran " + tick);
            if (hangs) {
                System.out.println("hanging");
                Await.letPass(Duration.ofHours(1));
            }
            Await.letPass(Duration.ofMillis(5));
        }
    }

    /** Spring's scheduler with one thread, which notes the tick of each call and of each further attempt. */
    @SuppressWarnings("serial")
    static final class ObservedScheduler extends ThreadPoolTaskScheduler {
        private volatile long planned;

        @Override
        public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
            return super.schedule(() -> call(task, planned), context -> {
                System.out.println("tick " + planned);
                Instant next = Objects.requireNonNull(trigger.nextExecution(context));
                planned = next.getEpochSecond();
                return next;
            });
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable attempt, Instant start) {
            Instant offered = ((JobTask.CallOutOfTurn) attempt).offer.tick().orElseThrow();
            return super.schedule(() -> call(attempt, offered.getEpochSecond()), start);
        }

        private void call(Runnable task, long number) {
            tick = number;
            task.run();
            long reached = getClock().instant().plusMillis(100).getEpochSecond();
            LongStream.range(number, reached).forEach(expired -> System.out.println("late " + expired));
        }
    }

    @Bean
    ObservedScheduler taskScheduler(@Value("${offset}") long seconds) {
        ObservedScheduler scheduler = new ObservedScheduler();
        scheduler.setClock(Clock.offset(Clock.systemUTC(), Duration.ofSeconds(seconds)));
        return scheduler;
    }

    public static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(TickingInstance.class, Report.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            hangs = true;
        }
        context.close();
    }
}

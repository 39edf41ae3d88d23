package io.locker.spring;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.progress.RollingJobContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Restarts and outages of Spring Boot applications with the default settings. */
@Execution(ExecutionMode.CONCURRENT)
class RollingJobTest {

    @EnableScheduling
    @ImportAutoConfiguration({LockerAutoConfiguration.class, TaskSchedulingAutoConfiguration.class})
    static class Instance {

        @Scheduled(cron = RollingJobContract.CRON)
        @LockedJob("report")
        void report() {
            long start = System.currentTimeMillis();
            System.out.println("began " + start);
            Await.letPass(Duration.ofSeconds(2));
            System.out.println("ended " + start);
        }

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Instance.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
            System.out.println("ready");
        }
    }

    abstract static class InSpring extends RollingJobContract {
        @Override
        protected TestProcess.Builder instance(String at) {
            return TestProcess.java(
                    ChildJvm.QUICK_START,
                    Instance.class,
                    "--locker.at=" + at,
                    "--management.health.locker.enabled=false");
        }
    }

    @Nested
    class OnPostgres extends InSpring {
        @Override
        protected ServerLaunchConfig server() {
            return PostgresLaunchConfig.PLAIN;
        }
    }

    @Nested
    class OnRedis extends InSpring {
        @Override
        protected ServerLaunchConfig server() {
            return RedisLaunchConfig.PLAIN.with("--appendonly", "yes", "--appendfsync", "always");
        }

        /** This server loses no write, and the pause after its restart would outlast a tick. */
        @Override
        protected String address(TestServer store) {
            return store.url() + "?maxGrantPause=0";
        }
    }
}

package io.locker.spring;

import io.locker.Locker;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testsupport.coldstart.ColdStartContract;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The cold start of an application on the stores with the largest drivers, without the starter's own retries. */
final class StarterColdStartTest extends ColdStartContract {
    @Override
    protected List<String> startServers(Path folder) {
        return List.of(
                start(MongoLaunchConfig.PLAIN).url(),
                start(DynaliteLaunchConfig.PLAIN).url());
    }

    @Override
    protected Class<?> program() {
        return Application.class;
    }

    @ImportAutoConfiguration(LockerAutoConfiguration.class)
    static class Application {
        public static void main(String[] arguments) throws InterruptedException {
            try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .run("--locker.at=" + arguments[0], "--locker.startup-timeout=0s")) {
                takeLock(context.getBean(Locker.class), arguments);
            }
        }
    }
}

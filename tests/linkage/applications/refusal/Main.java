package program;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.NestedExceptionUtils;

/**
 * Expects the start to fail on the version of Boot that the first argument names, rather than to go on without locks. A
 * Boot that cannot read the starter's classes fails with its own message.
 */
@EnableAutoConfiguration
public final class Main {
    public static void main(String[] arguments) throws Exception {
        Exception failure = Expect.failure(Exception.class, () -> start("--locker.at=memory:"));
        String message = NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
        if (!arguments[0].startsWith("3.4.")) {
            Expect.equal("Unsupported class file major version 69", message);
            return;
        }
        Expect.equal(
                "Locker's starter needs Spring Boot 3.5 or later; upgrade Spring Boot, or remove the starter and create"
                        + " a bean with Locker.open. found=" + arguments[0],
                message);
        if (arguments.length > 1) {
            start("--locker.enabled=false");
            start("--spring.autoconfigure.exclude=io.locker.spring.boot.LockerAutoConfiguration");
        }
    }

    private static void start(String property) {
        SpringApplication application = new SpringApplication(Main.class);
        application.setRegisterShutdownHook(false);
        application
                .run(property, "--management.endpoints.web.exposure.include=*")
                .close();
    }
}

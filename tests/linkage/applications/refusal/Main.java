package program;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.NestedExceptionUtils;

/** Expects the starter to refuse the version of Boot that the first argument names. A second one asks for more. */
@EnableAutoConfiguration
public final class Main {
    public static void main(String[] arguments) throws Exception {
        Exception failure = Expect.failure(Exception.class, () -> start("--locker.at=memory:"));
        Expect.equal(
                "Locker's starter needs Spring Boot 3.2 or later; upgrade Spring Boot, or remove the starter and create"
                        + " a bean with Locker.open. found=" + arguments[0],
                NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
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

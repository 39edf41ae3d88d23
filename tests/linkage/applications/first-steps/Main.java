package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.spring.LockedJob;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.TestContextManager;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** The steps of docs/start/spring-boot.md in a web application with JPA, with its locks and its data in H2. */
@SpringBootApplication
@EnableScheduling
public class Main {
    private static final CompletableFuture<String> REPORT = new CompletableFuture<>();

    @Autowired
    private Locker locker;

    @Scheduled(cron = "* * * * * *")
    @LockedJob("report")
    public void report() {
        REPORT.complete(Expect.stateOf(locker, "report"));
    }

    @RestControllerAdvice
    static class BusyLocks {
        @ExceptionHandler(LockTimeoutException.class)
        ProblemDetail busy() {
            return ProblemDetail.forStatus(HttpStatus.CONFLICT);
        }
    }

    @SpringBootTest(properties = "locker.at=memory:")
    static final class Test {}

    public static void main(String[] arguments) throws Exception {
        try (ConfigurableApplicationContext context = SpringApplication.run(
                Main.class,
                "--locker.use=data-source",
                "--locker.wait-time=100ms",
                "--locker.lease=10m",
                "--locker.request-timeout=1m",
                "--server.address=127.0.0.1",
                "--server.port=0")) {
            callHandlers(context, context.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
            Expect.equal("held", Expect.resultOf(REPORT));
        }
        ApplicationContext test =
                new TestContextManager(Test.class).getTestContext().getApplicationContext();
        try (ConfigurableApplicationContext context = (ConfigurableApplicationContext) test) {
            context.getBean(Items.class).save(new Item("tea"));
            Expect.equal(1, context.getBean(Stock.class).addOne("tea"));
        }
    }

    private static void callHandlers(ApplicationContext context, int port) throws IOException {
        context.getBean(Items.class).saveAll(List.of(new Item("tea"), new Item("coffee")));
        Expect.equal("200 1", Http.post(port, "/stock/tea", ""));
        Expect.equal("200 3", Http.post(port, "/stock/tea/add", "2", "Content-Type", "application/json"));
        Expect.equal("200 1", Http.post(port, "/stock/tea/move", "coffee", "Content-Type", "text/plain"));
        Expect.equal(
                true,
                context.getBean(JdbcTemplate.class)
                                .queryForList("select * from locker_guard")
                                .size()
                        > 1);
        try (Hold busy =
                context.getBean(Locker.class).lock("stock/tea").tryAcquire().orElseThrow()) {
            Expect.equal("409", Http.post(port, "/stock/tea", ""));
        }
    }
}

package io.locker.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM that exits under a running body, and closes its client in a shutdown hook. */
@Tag("ci")
class BodyThatExitsTest {

    @ParameterizedTest
    @CsvSource({"the body exits, PT10M, free", "main returns, PT1S, taken"})
    void theJvmEndsAndOnlyABodyThatCanGoOnKeepsItsLock(String how, String requestTimeout, String lock) {
        TestProcess.Result result =
                TestProcess.java(List.of(), Program.class, how, requestTimeout).run();

        assertThat(result.requireSuccess()).contains("the lock is " + lock);
    }

    static final class Program {
        static void main(String[] arguments) {
            LockerOptions options = LockerOptions.defaults().withLease(Duration.ofHours(2));
            Locker locker = Locker.open("memory:a", options.withRequestTimeout(Duration.parse(arguments[1])));
            Locker other = Locker.open("memory:a");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                locker.close();
                IO.println("the lock is " + (other.lock("a").inspect().holders().isEmpty() ? "free" : "taken"));
            }));
            CompletableFuture<Boolean> mainMayReturn = new CompletableFuture<>();
            locker.election("a").join("leader", _ -> {
                if (arguments[0].equals("the body exits")) {
                    System.exit(0);
                }
                mainMayReturn.complete(true);
                new CompletableFuture<>().join();
            });
            mainMayReturn.join();
        }
    }
}

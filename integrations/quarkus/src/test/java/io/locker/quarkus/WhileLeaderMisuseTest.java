package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.test.TestLocker;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The declarations that stop the build or the start. */
final class WhileLeaderMisuseTest {

    @SuppressWarnings("UnusedMethod") // only reflection sees them
    static class Wrong {
        @WhileLeader("a")
        private void hidden() {}

        @WhileLeader("a")
        static void withoutBean() {}

        @WhileLeader("a")
        void parameter(String text) {}

        @WhileLeader("a")
        CompletableFuture<String> future() {
            return new CompletableFuture<>();
        }

        @WhileLeader("")
        void empty() {}

        @WhileLeader("a/{id}")
        void placeholder() {}

        @WhileLeader("a")
        @Locked("a")
        void locked() {}

        @WhileLeader("a")
        @Scheduled(every = "1s")
        void scheduled() {}

        @WhileLeader("a")
        @Transactional
        void transactional() {}
    }

    static class Right {
        @WhileLeader(value = "feed/${region}", lease = "10s")
        void run() {}
    }

    @Transactional
    static class InheritsIntoATransaction extends Right {}

    @ParameterizedTest
    @CsvSource({
        "hidden, must not be private",
        "withoutBean, must not be static",
        "parameter, one of type Leadership",
        "future, must return void",
        "empty, name",
        "placeholder, no other placeholder",
        "locked, must not also be locked",
        "scheduled, use @LockedJob instead",
        "transactional, the whole lead would be one transaction"
    })
    void aWrongMethodStopsTheBuild(String method, String advice) {
        assertThat(LeaderExtension.problemsOf(Wrong.class, Singleton.class.getName()))
                .filteredOn(problem -> problem.endsWith("Wrong." + method))
                .singleElement()
                .asString()
                .contains("@WhileLeader cannot be used here", advice);
    }

    @Test
    void theScopeAndTheAnnotationsOfTheBeanCountToo() {
        assertThat(LeaderExtension.problemsOf(Right.class, Singleton.class.getName()))
                .isEmpty();
        assertThat(LeaderExtension.problemsOf(Right.class, RequestScoped.class.getName()))
                .anyMatch(problem -> problem.contains("must be @ApplicationScoped"));
        assertThat(LeaderExtension.problemsOf(InheritsIntoATransaction.class, Singleton.class.getName()))
                .anyMatch(problem -> problem.contains("one transaction"));
    }

    @Test
    void aMissingPropertyOrASharedElectionStopsTheStart() {
        try (TestLocker test = new TestLocker()) {
            Leaders unset = new Leaders(test::locker, name -> Optional.empty(), new CurrentHolds(), event -> {});
            assertThatThrownBy(() -> unset.add(Right.class, new Right())).hasMessageContaining("not set. name=region");

            Leaders set = new Leaders(test::locker, name -> Optional.of("eu"), new CurrentHolds(), event -> {});
            set.add(Right.class, new Right());
            assertThatThrownBy(() -> set.add(Right.class, new Right()))
                    .hasMessageContainingAll("the same election", "election=feed/eu");
        }
    }
}

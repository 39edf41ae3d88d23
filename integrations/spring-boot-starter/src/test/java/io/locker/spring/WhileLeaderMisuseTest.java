package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The declarations that stop the start. */
@SuppressWarnings("UnusedMethod") // only reflection sees them
class WhileLeaderMisuseTest {

    @Lazy
    static class Hidden {
        @WhileLeader("a")
        private void run() {}
    }

    static class Static {
        @WhileLeader("a")
        static void run() {}
    }

    static class Parameter {
        @WhileLeader("a")
        void run(String text) {}
    }

    static class Future {
        @WhileLeader("a")
        CompletableFuture<String> run() {
            return new CompletableFuture<>();
        }
    }

    static class Empty {
        @WhileLeader("")
        void run() {}
    }

    static class Expression {
        @WhileLeader("a/#{#id}")
        void run() {}
    }

    static class Unset {
        @WhileLeader("a/${region}")
        void run() {}
    }

    static class ShortLease {
        @WhileLeader(value = "a", lease = "1ms")
        void run() {}
    }

    static class AlsoLocked {
        @WhileLeader("a")
        @Locked("a")
        void run() {}
    }

    static class AlsoScheduled {
        @WhileLeader("a")
        @Scheduled(fixedDelay = 1000)
        void run() {}
    }

    @Async
    static class Asynchronous {
        @WhileLeader("a")
        void run() {}
    }

    @Transactional
    static class InTransaction {
        @WhileLeader("a")
        void run() {}
    }

    @Scope("prototype")
    static class Prototype {
        @WhileLeader("a")
        void run() {}
    }

    static class FinalInProxy {
        @WhileLeader("a")
        final void run() {}

        @Locked("b")
        void other() {}
    }

    static class Twice {
        @WhileLeader("a")
        void run() {}

        @WhileLeader("a")
        void runToo() {}
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(Hidden.class, "must not be private"),
                arguments(Static.class, "must not be static"),
                arguments(Parameter.class, "one of type Leadership"),
                arguments(Future.class, "must return void"),
                arguments(Empty.class, "name"),
                arguments(Expression.class, "no other placeholder"),
                arguments(Unset.class, "'region'"),
                arguments(ShortLease.class, "lease"),
                arguments(AlsoLocked.class, "must not also be locked"),
                arguments(AlsoScheduled.class, "use @LockedJob instead"),
                arguments(Asynchronous.class, "annotation=@Async"),
                arguments(InTransaction.class, "the whole lead would be one transaction"),
                arguments(Prototype.class, "must be a singleton"),
                arguments(FinalInProxy.class, "must not be final"),
                arguments(Twice.class, "the same election"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aWrongMethodStopsTheStart(Class<?> bean, String advice) {
        assertThatThrownBy(() -> new TestApplication(bean).close())
                .hasMessageContainingAll("@WhileLeader cannot be used here", advice, bean.getName() + ".run");
    }
}

package io.locker.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** What the tests of listeners share. */
final class ListenerApplication {
    private ListenerApplication() {}

    /** A payload that arrives as JSON without a hint at its class, so that the listener's signature must tell it. */
    record Order(String id) {}

    /** The calls that the listeners have received. */
    static final class Calls {
        private final List<String> received = new CopyOnWriteArrayList<>();

        void add(String call, Hold hold) {
            hold.check();
            received.add(call + " under " + hold.name().value());
        }

        void add(String call, FencingToken token) {
            received.add(call + (token.value() > 0 ? " with a token" : " without a token"));
        }

        void add(String call) {
            received.add(call);
        }

        void await(String... calls) {
            Await.until("the listeners have received " + List.of(calls), () -> received.size() >= calls.length);
            assertThat(received).containsExactlyInAnyOrder(calls);
        }
    }

    /** Returns the first of these classes that exists, because Spring Boot 4 has moved or replaced those of 3.5. */
    static Class<?> firstOf(String... names) {
        ClassLoader loader = ListenerApplication.class.getClassLoader();
        return Stream.of(names)
                .map(name -> "org.springframework." + name)
                .filter(name -> ClassUtils.isPresent(name, loader))
                .findFirst()
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .orElseThrow();
    }

    static ApplicationContextRunner with(Class<?>... autoConfigurations) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
                .withConfiguration(AutoConfigurations.of(autoConfigurations))
                .withPropertyValues("locker.at=memory:")
                .withBean(Calls.class, Calls::new);
    }
}

package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.BeanContainer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client that the properties describe. */
final class LockerFactoryTest {

    /** Returns the settings for pairs such as {@code at=memory:}, separated by spaces. */
    static Settings settings(String pairs) {
        return new Settings(name -> Arrays.stream(pairs.split(" "))
                .filter(pair -> ("locker." + pair).startsWith(name + "="))
                .map(pair -> pair.substring(pair.indexOf('=') + 1))
                .findAny());
    }

    private static LockerFactory factory(String pairs) {
        return new LockerFactory(settings(pairs), name -> {
            throw new AssertionError("The data source was used.");
        });
    }

    @Test
    void theClientHasTheGivenOptionsAndClosesAtShutdown() throws Exception {
        LockerFactory factory = factory("at=memory: holder=warehouse lease=1h");
        Locker locker = factory.open();
        Hold hold = locker.lock("order").acquire();
        assertThat(hold.remaining()).isGreaterThan(Duration.ofMinutes(30));
        assertThat(locker.lock("order").inspect().holders().get(0).holder()).startsWith("warehouse");

        BeanContainer container = (BeanContainer) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BeanContainer.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("A shutdown without calls needs no beans.");
                });
        new GracefulShutdown(new Settings(name -> Optional.empty()), new CurrentHolds(), factory, container)
                .closeIfIdle("event");

        assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.CLOSED);
    }

    @ParameterizedTest
    @CsvSource({
        "'', Set either locker.at",
        "at=redis://localhost use=data-source, Set either locker.at",
        "at=memory: use=data-source, from the same source",
        "use=redis, must be data-source",
        "at=redis://localhost namespace=shop, requires locker.use",
        "at=redis://localhost data-source=locks, requires locker.use",
        "at=unknown://localhost, No backend on the class path",
        "at=memory: lease=long, setting=locker.lease found=long",
        "at=memory: lease=0s, setting=locker.lease",
        "at=memory: request-timeout=0s, setting=locker.request-timeout",
        "at=memory: wait-time=-1s, setting=locker.wait-time",
        "at=memory: required-for-readiness=maybe, must be true or false",
    })
    void invalidPropertiesFailTheStart(String pairs, String problem) {
        assertThatThrownBy(() -> {
                    settings(pairs).check(new Startup());
                    factory(pairs).open().close();
                })
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "locker.use, locker.at, true",
        "locker.at, locker.use, false",
        "%prod.locker.at, locker.use, false",
        "%prod.locker.use, locker.at, true",
        "locker.use %prod.locker.at, other, true",
        "locker.at %prod.locker.use, other, false",
        "%common.locker.at %prod.locker.use, other, false",
        "%common.locker.use %prod.locker.at, other, true",
    })
    void memoryAppliesOnlyIfItHasPrecedence(String lower, String higher, boolean inMemory) {
        Settings settings = new Settings(new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfiles(List.of("common", "prod"))
                .withSources(source(lower, 250), source(higher, 300))
                .build());

        assertThat(settings.address().isPresent()).isEqualTo(inMemory);
    }

    private static ConfigSource source(String names, int ordinal) {
        return new PropertiesConfigSource(
                Arrays.stream(names.split(" "))
                        .collect(Collectors.toMap(
                                name -> name, name -> name.endsWith("at") ? "memory:" : "data-source")),
                names,
                ordinal);
    }

    @Test
    void theStartOutlastsAnOutage() {
        AtomicInteger attempts = new AtomicInteger();

        int last = RetryPolicy.retrying(
                () -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw new BackendUnavailableException("Down.", null);
                    }
                    return attempts.get();
                },
                Duration.ofHours(1),
                Duration.ofMillis(1),
                TimeSource.system());

        assertThat(last).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"true, PT1H", "false, PT0S"})
    void aFailureIsNotRetriedIfItIsPermanentOrTheTimeoutHasPassed(boolean lasting, Duration timeout) {
        BackendUnavailableException failure = lasting
                ? BackendUnavailableException.lasting("Misconfigured.", null)
                : new BackendUnavailableException("Down.", null);
        AtomicInteger attempts = new AtomicInteger();

        assertThatThrownBy(() -> RetryPolicy.retrying(
                        () -> {
                            assertThat(attempts.incrementAndGet()).isOne();
                            throw failure;
                        },
                        timeout,
                        Duration.ofMillis(1),
                        TimeSource.system()))
                .isSameAs(failure);
    }
}

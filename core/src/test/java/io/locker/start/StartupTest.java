package io.locker.start;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.WorkerOptions;
import io.locker.client.LockClient;
import io.locker.driver.ClientPolicies;
import io.locker.driver.ClientSettings;
import io.locker.internal.failure.ColdCall;
import io.locker.internal.failure.SlowStart;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the time that Locker has needed to load its own code decides how often a first call is repeated. */
final class StartupTest {
    private static final Duration TIMEOUT = ofSeconds(5);
    private static final Duration PAUSE = ofMillis(250);

    /** With 30 s of extra time, six repeats of 5 s begin after the first timeout. */
    private static final int ATTEMPTS_IF_COLD = 7;

    private final LockException outage = new BackendUnavailableException("The backend is silent.", null);
    private final VirtualTime time = new VirtualTime();
    private final Jvm slow = new Jvm(ofSeconds(2), ofMinutes(5));
    private volatile boolean silent = true;

    /** A clock on which the pause between two attempts ends at once. */
    private final class Jvm implements TimeSource {
        private final SlowStart slowStart;

        Jvm(Duration loading, Duration limit) {
            slowStart = new SlowStart(this, loading::toNanos, () -> limit);
        }

        @Override
        public long nanos() {
            return time.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return time.at(atNanos, task);
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            if (atNanos - nanos() == PAUSE.toNanos()) {
                time.advance(PAUSE);
            }
            return time.await(atNanos, done);
        }
    }

    private static OpenRequest request(String address, Duration timeout, TimeSource clock) {
        return new OpenRequest(BackendUri.parse(address), timeout, clock);
    }

    /** Opens a backend in the JVM that the clock simulates, if it simulates one. */
    private static <T> T open(OpenRequest request, Function<OpenRequest, T> opener) {
        return request.time() instanceof Jvm jvm
                ? Startup.open(
                        jvm.slowStart, request.uri().scheme(), request.requestTimeout(), () -> opener.apply(request))
                : Startup.open(request, opener);
    }

    /** Returns how often a failing opening is attempted, given how long each attempt lasts. */
    private int attempts(OpenRequest request, IntFunction<Duration> duration, LockException failure) {
        AtomicInteger attempts = new AtomicInteger();
        assertThatThrownBy(() -> open(request, _ -> {
                    time.advance(duration.apply(attempts.incrementAndGet()));
                    throw failure;
                }))
                .isSameAs(failure);
        return attempts.get();
    }

    private int attemptsToOpen(String address, TimeSource clock) {
        return attempts(request(address, TIMEOUT, clock), attempt -> TIMEOUT, outage);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        # case,                              loading ms, limit s, timeout s, attempt ms, attempts
        a quick start and a silent server,   300,        300,     5,         5000,       1
        a quick start and a short timeout,   200,        300,     1,         1000,       2
        a short timeout and a fair start,    800,        300,     1,         1000,       5
        a short timeout and a refusal,       300,        300,     1,         100,        1
        a short timeout and a limit of zero, 300,        0,       1,         1000,       1
        a start of exactly one second,       1000,       300,     5,         5000,       1
        a start of a little more,            1100,       300,     5,         5000,       2
        a slow start and a silent server,    2000,       300,     5,         5000,       7
        a slower start,                      4000,       300,     5,         5000,       19
        a slow start and a refusal,          4000,       300,     5,         2000,       1
        a slow start and a short timeout,    2000,       300,     1,         1000,       25
        a server's limit on handshakes,      2000,       300,     60,        10000,      4
        the user's limit,                    4000,       10,      5,         5000,       3
        a limit of zero,                     4000,       0,       5,         5000,       1
        """)
    void theLoadingTimeDecides(ArgumentsAccessor row) {
        Jvm jvm = new Jvm(ofMillis(number(row, 1)), ofSeconds(number(row, 2)));
        OpenRequest request = request("a:", ofSeconds(number(row, 3)), jvm);

        assertThat(attempts(request, attempt -> ofMillis(number(row, 4)), outage))
                .isEqualTo(row.getInteger(5));
    }

    @ParameterizedTest
    @CsvSource({"redis:, 1", "valkey:, 1", "rediss:, 5", "dynamodb:, 5"})
    void aShortTimeoutIsRepeatedOnlyForADriverOrTls(String address, int expected) {
        OpenRequest request = request(address, ofSeconds(1), new Jvm(ofMillis(800), ofMinutes(5)));

        assertThat(attempts(request, attempt -> ofSeconds(1), outage)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        # case,                        elapsed ms, processor ms, counted ms
        a free processor,              80,         80,           300
        a tenth of a processor,        800,        80,           3000
        the same without a cache,      4000,       400,          4000
        other busy threads,            400,        5000,         400
        less than the system measures, 2,          0,            60
        """)
    void aClassCacheDoesNotHideASlowStart(ArgumentsAccessor row) {
        long counted = Rehearsal.withoutCache(ofMillis(number(row, 1)).toNanos(), ofMillis(number(row, 2)));

        assertThat(Duration.ofNanos(counted)).hasMillis(number(row, 3));
    }

    private static long number(ArgumentsAccessor row, int column) {
        return Long.parseLong(String.valueOf(row.get(column)));
    }

    @Test
    void refusalsAreRepeatedForTenSecondsAfterATimeout() {
        long start = time.nanos();

        attempts(request("a:", TIMEOUT, slow), attempt -> attempt == 1 ? TIMEOUT : Duration.ZERO, outage);

        assertThat(Duration.ofNanos(time.nanos() - start)).isEqualTo(TIMEOUT.plusSeconds(10));
    }

    @Test
    void theCallsOfOneKindShareTheExtraTime() {
        assertThat(attemptsToOpen("a:", slow)).isEqualTo(ATTEMPTS_IF_COLD);
        assertThat(attemptsToOpen("a:other", slow)).isOne();
    }

    @Test
    void onlyTheFirstOpeningOfAKindIsCold() {
        open(request("a:", TIMEOUT, slow), request -> "open");

        assertThat(attemptsToOpen("a:other", slow)).isOne();
        assertThat(attemptsToOpen("b:", slow)).isEqualTo(ATTEMPTS_IF_COLD);
    }

    @Test
    void onlyTheFirstExtensionIsLogged() {
        List<Runnable> logged = new ArrayList<>();
        ColdCall call = slow.slowStart.opening("a").begin(TIMEOUT, logged::add);

        assertThatThrownBy(() -> ColdCall.run(call, () -> {
                    time.advance(TIMEOUT);
                    throw outage;
                }))
                .isSameAs(outage);

        assertThat(logged).hasSize(1);
    }

    @Test
    void aRefusedLoginIsNotRepeated() {
        LockException refusal = BackendUnavailableException.refusedLogin("The password is wrong.", null);

        assertThat(attempts(request("a:", TIMEOUT, slow), attempt -> TIMEOUT, refusal))
                .isOne();
    }

    @Test
    void anInterruptEndsTheAttempts() {
        Thread.currentThread().interrupt();
        int attempts = attemptsToOpen("a:", slow);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(attempts).isOne();
    }

    @Test
    void aTestClockIgnoresTheJvm() {
        assertThat(attemptsToOpen("a:", time)).isOne();
    }

    @Test
    void aClientIsColdLongAfterItsOpening() {
        AtomicInteger attempts = new AtomicInteger();
        try (LockClient client = open("a:", attempts)) {
            time.advance(Duration.ofHours(1));

            assertThat(attemptsToRead(client, attempts)).isEqualTo(ATTEMPTS_IF_COLD);
        }
    }

    @Test
    void aClientThatHasReadIsWarm() {
        AtomicInteger attempts = new AtomicInteger();
        try (LockClient client = open("a:", attempts)) {
            silent = false;
            assertThat(client.names("", "", 1)).isEmpty();
            silent = true;

            assertThat(attemptsToRead(client, attempts)).isOne();
        }
    }

    @ParameterizedTest
    @CsvSource({"a:, 1", "b:, " + ATTEMPTS_IF_COLD})
    void aLaterClientIsColdOnlyOnAnotherKindOfBackend(String address, int expected) {
        AtomicInteger attempts = new AtomicInteger();
        try (LockClient first = open("a:", attempts)) {
            first.lock(new LockName("x"), LockMode.EXCLUSIVE)
                    .tryAcquire()
                    .orElseThrow()
                    .close();
        }

        try (LockClient later = open(address, attempts)) {
            assertThat(attemptsToRead(later, attempts)).isEqualTo(expected);
        }
    }

    private int attemptsToRead(LockClient client, AtomicInteger attempts) {
        attempts.set(0);
        assertThatThrownBy(() -> client.names("", "", 1)).isInstanceOf(BackendUnavailableException.class);
        return attempts.get();
    }

    /** Opens a client whose listings time out. All its backends have one type, as all versioned stores have. */
    private LockClient open(String address, AtomicInteger attempts) {
        Backend store = open(
                request(address, TIMEOUT, slow),
                _ -> new MemoryBackendProvider().open(request("memory:", TIMEOUT, slow)));
        StoreBackend wrapper = (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (self, method, arguments) -> {
                    if (!silent || !method.getName().equals("names")) {
                        return method.invoke(store, arguments);
                    }
                    attempts.incrementAndGet();
                    time.advance(TIMEOUT);
                    throw outage;
                });
        Duration lease = ofSeconds(30);
        return new LockClient(
                wrapper,
                new ClientSettings(
                        lease,
                        TIMEOUT,
                        "me",
                        slow,
                        false,
                        lease,
                        WorkerOptions.defaults(),
                        ClientSettings.DEFAULT_MAX_CLAIMS,
                        () -> false,
                        slow.slowStart.firstCalls(wrapper.getClass().getName()),
                        ClientPolicies.of(slow, wrapper)));
    }
}

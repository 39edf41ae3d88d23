package io.locker.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passwords from a file or a supplier. */
final class PasswordSourceTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static PasswordSource from(Path file) {
        return Objects.requireNonNull(PasswordSource.of(BackendUri.parse("x://host?passwordFile=" + file)));
    }

    private static PasswordSource from(Supplier<String> supplier, Duration timeout) {
        BackendUri uri = BackendUri.parse("x://host?passwordFile=/no/such/file");
        return Objects.requireNonNull(PasswordSource.of(new OpenRequest(uri, timeout, TimeSource.system(), supplier)));
    }

    @Test
    void readsTheFirstLineOfTheFileEachTime(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), " one \r\nrest\n");
        PasswordSource source = from(file);
        assertThat(source.read()).isEqualTo(" one ");

        Files.writeString(file, "two");
        assertThat(source.read()).isEqualTo("two");
    }

    @Test
    void keepsThePreviousPasswordWhileTheFileIsBeingReplaced(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "one");
        PasswordSource source = from(file);
        assertThat(source.read()).isEqualTo("one");

        Files.writeString(file, "");
        assertThat(source.read()).isEqualTo("one");
        Files.delete(file);
        assertThat(source.read()).isEqualTo("one");
    }

    @Test
    void namesAFileThatWasNeverReadable(@TempDir Path folder) {
        assertThatThrownBy(from(folder.resolve("missing"))::read)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContaining("passwordFile=" + folder.resolve("missing"));
    }

    @Test
    void asksTheSupplierEachTimeAndKeepsItsLastPasswordWhenItFails() {
        Queue<String> passwords = new ArrayDeque<>(List.of("one", "two"));
        PasswordSource source = from(passwords::remove, LONG);

        assertThat(List.of(source.read(), source.read(), source.read())).containsExactly("one", "two", "two");
    }

    @Test
    void reportsTheFailureOfTheFirstCall() {
        RuntimeException failure = new IllegalStateException("no token");
        PasswordSource source = from(
                () -> {
                    throw failure;
                },
                LONG);

        assertThatThrownBy(source::read)
                .isInstanceOf(BackendUnavailableException.class)
                .hasCause(failure);
        assertThatThrownBy(from(() -> "", LONG)::read).hasMessageContaining("empty");
    }

    @Test
    void aSupplierThatHangsBlocksNoCallerAndIsCalledOnce() {
        CompletableFuture<String> never = new CompletableFuture<>();
        CompletableFuture<Boolean> called = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        PasswordSource source = from(
                () -> {
                    calls.incrementAndGet();
                    called.complete(true);
                    return never.join();
                },
                Duration.ofMillis(10));

        assertThatThrownBy(source::read).hasMessageContaining("in time");
        assertThat(called.join()).isTrue();
        assertThatThrownBy(source::read).hasMessageContaining("in time");
        assertThat(calls).hasValue(1);
        never.complete("late");
    }

    @Test
    void aPasswordSourceNeedsAUserNameInTheAddress() {
        PasswordSource source = from(() -> "new", LONG);

        assertThat(Authority.of(BackendUri.parse("x://me:old@host"), "").userAndPassword(source))
                .map(login -> login.user() + ":" + login.password())
                .contains("me:new");
        assertThatThrownBy(() -> Authority.of(BackendUri.parse("x://host"), "").userAndPassword(source))
                .hasMessageContaining("user@host");
    }

    @Test
    void aBackendWithoutPasswordsRefusesASupplier() {
        assertThatThrownBy(() -> Locker.open("memory:", LockerOptions.defaults(), () -> "secret"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not support a password supplier");
    }

    @Test
    void theFirstCallOfASupplierMayTakeLongerThanARequest() {
        AtomicInteger calls = new AtomicInteger();
        Supplier<String> slow = () -> new CompletableFuture<String>()
                .completeOnTimeout("token" + calls.incrementAndGet(), 100, TimeUnit.MILLISECONDS)
                .join();

        Duration timeout = Duration.ofMillis(10);

        assertThat(from(PasswordSupplier.prefetch(slow, timeout, TimeSource.system()), timeout)
                        .read())
                .isEqualTo("token1");
    }
}

package io.locker.testsupport.outage;

import static io.locker.api.AcquireOptions.within;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Puts clients through a time in which their password file holds a password that the server refuses. */
final class RefusedLogins implements AutoCloseable {

    private static final Duration WATCHED = Duration.ofSeconds(5);
    private static final int MAX_ATTEMPTS_PER_SECOND = 5;

    private final PasswordLogin login;
    private final Path file;
    private final ProxiedAddress proxied;
    private final Function<String, Locker> opener;

    RefusedLogins(PasswordLogin login, Path folder, Function<String, Locker> opener) {
        this.login = login;
        this.opener = opener;
        file = folder.resolve("password");
        String separator = login.address().contains("?") ? "&" : "?";
        proxied = ProxiedAddress.of(login.address() + separator + login.parameter() + "=" + file, login.port());
    }

    ProxiedAddress proxied() {
        return proxied;
    }

    private void usePassword(String password) throws IOException {
        Files.move(Files.writeString(file.resolveSibling("next"), password), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Checks that a running client reports the refusal, backs off, and recovers when the file is corrected. */
    @SuppressWarnings("try") // the callers run for the length of the block
    void assertBackoff(LongSupplier attempts) throws IOException, InterruptedException, ExecutionException {
        usePassword(login.password());
        try (Locker client = OutageClients.connect(() -> opener.apply(proxied.address()))) {
            DistributedLock lock = client.lock(UUID.randomUUID().toString());
            lock.acquire(within(Await.EVENTUALLY)).close();

            usePassword("stale-" + login.password());
            Await.until("the client has to log in again", () -> isRefusedAfterReset(lock));

            long begin = System.nanoTime();
            long before = attempts.getAsLong();
            try (BusyCallers callers = new BusyCallers(client)) {
                Await.letPass(WATCHED);
            }
            long made = attempts.getAsLong() - before;
            long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds() + 1;
            System.out.println("The server refused the logins. attempts=" + made + " seconds=" + seconds);
            assertThat(made)
                    .as("connection attempts in %d s", seconds)
                    .isLessThanOrEqualTo(seconds * MAX_ATTEMPTS_PER_SECOND);

            usePassword("\ufeff" + login.password() + "\r\n");
            Await.until("the client uses the corrected password", () -> takes(client));
        }
    }

    /** Checks that a new client with a wrong password fails instead of waiting, and names a trailing space. */
    void assertNewClientIsRefused() throws IOException {
        boolean isPassword = login.parameter().equals("passwordFile"); // a token has no spaces, so they are ignored
        usePassword(isPassword ? login.password() + " " : "wrong-" + login.password());
        String hint = isPassword ? "trailing space" : "";
        Locker client;
        try {
            client = opener.apply(proxied.address());
        } catch (LockException failure) {
            assertLasting(failure);
            assertThat(failure).hasMessageContaining(hint);
            return;
        }
        try (client) {
            CompletableFuture<Hold> wait = client.lock("refused").acquireAsync(within(Duration.ofHours(1)));
            assertThat(isRefused(wait)).isTrue();
            assertThat(wait.handle((hold, failure) -> failure).join()).hasMessageContaining(hint);
        }
    }

    /** A driver may reconnect by itself at first, with the password that it has. */
    private boolean isRefusedAfterReset(DistributedLock lock) {
        proxied.proxy().reset();
        return isRefused(lock.acquireAsync());
    }

    private static boolean isRefused(CompletableFuture<Hold> wait) {
        Await.until("the waiting caller gets the lock or the refusal", wait::isDone);
        if (!wait.isCompletedExceptionally()) {
            wait.join().close();
            return false;
        }
        assertThat(wait.handle((hold, failure) -> failure).join())
                .isInstanceOfSatisfying(LockException.class, RefusedLogins::assertLasting);
        return true;
    }

    private static void assertLasting(LockException failure) {
        assertThat(failure).is(REFUSED_LOGIN);
        assertThat(RetryPolicy.mayPass(failure))
                .as("the refusal counts as an outage: %s", failure)
                .isFalse();
    }

    private static boolean takes(Locker client) {
        try {
            return client.lock(UUID.randomUUID().toString())
                    .tryAcquire()
                    .map(Hold::release)
                    .isPresent();
        } catch (LockException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        proxied.close();
    }
}

package io.locker.internal.credentials;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.function.Supplier;

/** The application's supplier of passwords, which all parts of one client call through the same fetcher. */
public final class PasswordSupplier implements Supplier<String> {
    private final CredentialFetcher<String> fetcher;
    private final Duration timeout;
    private final TimeSource time;

    /** Whether the latest connection had to do without the newest password. */
    private volatile boolean wasLate;

    private PasswordSupplier(Supplier<String> supplier, Duration timeout, TimeSource time) {
        this.timeout = timeout;
        this.time = time;
        fetcher = new CredentialFetcher<>(
                () -> call(supplier),
                "The password supplier did not return in time.",
                CredentialFetcher.IfHung.KEEP,
                time);
    }

    static PasswordSupplier of(Supplier<String> supplier, OpenRequest request) {
        return supplier instanceof PasswordSupplier shared
                ? shared
                : new PasswordSupplier(supplier, request.requestTimeout(), request.time());
    }

    /** Waits for the first password, and returns a supplier that has it ready. */
    public static PasswordSupplier prefetch(Supplier<String> supplier, Duration requestTimeout, TimeSource time) {
        PasswordSupplier shared = new PasswordSupplier(supplier, requestTimeout, time);
        shared.fetcher.prefetch(requestTimeout);
        return shared;
    }

    /** Returns whether connections may be using the previous password, although a newer one is on its way. */
    public boolean isRenewing() {
        return wasLate && fetcher.isRenewing();
    }

    @Override
    public String get() {
        return fetcher.get(time.nanos() + timeout.toNanos());
    }

    String renew() {
        try {
            return fetcher.renew(timeout);
        } finally {
            wasLate = fetcher.isRenewing();
        }
    }

    private static String call(Supplier<String> supplier) {
        String password;
        try {
            password = supplier.get();
        } catch (Throwable e) {
            throw new BackendUnavailableException(
                    "The password supplier failed. exception=" + e.getClass().getName(), e);
        }
        if (password == null || password.isEmpty()) {
            throw BackendUnavailableException.lasting("The password supplier returned null or an empty string.", null);
        }
        return password;
    }
}

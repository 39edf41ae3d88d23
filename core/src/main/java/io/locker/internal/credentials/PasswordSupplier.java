package io.locker.internal.credentials;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

/** The application's supplier of passwords, which all parts of one client call through the same fetcher. */
public final class PasswordSupplier implements Supplier<String> {
    private final CredentialFetcher<String> fetcher;
    private final Duration timeout;
    private final TimeSource time;

    private PasswordSupplier(Supplier<String> supplier, OpenRequest request) {
        timeout = request.requestTimeout();
        time = request.time();
        fetcher = new CredentialFetcher<>(
                () -> call(supplier), "The password supplier did not return in time.", CredentialFetcher.IfHung.KEEP, time);
    }

    static PasswordSupplier of(Supplier<String> supplier, OpenRequest request) {
        return supplier instanceof PasswordSupplier shared ? shared : new PasswordSupplier(supplier, request);
    }

    /** Waits for the first password of a request's supplier, and returns a request whose supplier has it ready. */
    public static OpenRequest prefetch(OpenRequest request) {
        PasswordSupplier shared = of(Objects.requireNonNull(request.password()), request);
        shared.fetcher.prefetch(request.requestTimeout());
        return new OpenRequest(request.uri(), request.requestTimeout(), request.time(), shared);
    }

    @Override
    public String get() {
        return fetcher.get(time.nanos() + timeout.toNanos());
    }

    String renew() {
        return fetcher.renew(timeout);
    }

    private static String call(Supplier<String> supplier) {
        String password;
        try {
            password = supplier.get();
        } catch (Throwable e) {
            throw new BackendUnavailableException("The password supplier failed. exception=" + e.getClass().getName(), e);
        }
        if (password == null || password.isEmpty()) {
            throw BackendUnavailableException.lasting("The password supplier returned null or an empty string.", null);
        }
        return password;
    }
}

package io.locker.versioned;

import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendProvider.OpenRequest;
import java.util.Objects;
import java.util.Optional;

/** A password that can change while a client runs. A store reads it for each login. This class is thread-safe. */
public final class StorePassword {
    /** The address parameter that names a file, whose first line is the password. */
    public static final String PARAMETER = PasswordSource.PARAMETER;

    private final Credentials login;

    private StorePassword(Credentials login) {
        this.login = login;
    }

    /**
     * Returns the password of the application's supplier, or else that of the file, without reading it.
     * {@link StoreAddress#password} also finds one in the address.
     *
     * @param request an address of any form, and the supplier
     * @return empty if there is neither a supplier nor a file
     */
    public static Optional<StorePassword> of(OpenRequest request) {
        return from(new Credentials("", null, PasswordSource.of(request)));
    }

    static Optional<StorePassword> from(Credentials login) {
        return login.source() == null && login.fixedPassword() == null
                ? Optional.empty()
                : Optional.of(new StorePassword(login));
    }

    /**
     * Reads the password, which can take up to the request timeout.
     *
     * @return the current password, or the last one while its source fails
     * @throws io.locker.api.BackendUnavailableException if the source has never returned one; a retry is safe
     */
    public String read() {
        return Objects.requireNonNull(login.password());
    }

    /**
     * Returns what to append to the message of a refused login. No I/O.
     *
     * @return a hint at a likely mistake in the file, or an empty string
     */
    public String hint() {
        return login.hint();
    }
}

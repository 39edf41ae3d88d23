package io.locker.internal.credentials;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.text.UnusableFileException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A password that can change while a client runs: the result of the application's supplier, or the first line of the
 * file that the address parameter {@code passwordFile} names. Either replaces a password in the address.
 *
 * <p>A backend calls {@link #read} for each new connection. This class is thread-safe.
 */
public final class PasswordSource {
    /** The name of the address parameter. */
    public static final String PARAMETER = "passwordFile";

    private final Function<PasswordSource, String> reader;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable String last;
    private volatile @Nullable PasswordFile lastFile;

    private PasswordSource(Function<PasswordSource, String> reader) {
        this.reader = reader;
    }

    /** Returns the source for a request, without reading it: its supplier, else its file, else null. */
    public static @Nullable PasswordSource of(OpenRequest request) {
        Supplier<String> supplier = request.password();
        if (supplier == null) {
            return of(request.uri());
        }
        PasswordSupplier shared = PasswordSupplier.of(supplier, request);
        return new PasswordSource(source -> source.last == null ? shared.get() : shared.renew());
    }

    /** Returns the source for an address, without reading it; null if the address names no file. */
    public static @Nullable PasswordSource of(BackendUri uri) {
        Path file = uri.file(PARAMETER).orElse(null);
        return file == null ? null : new PasswordSource(source -> source.readFile(file));
    }

    /**
     * Reads the current password, which is never empty. This can take up to the request timeout. While the source
     * fails, as in the middle of a rotation, this method returns the last password and logs one warning.
     *
     * @throws BackendUnavailableException if the source fails and has never returned a password
     */
    public String read() {
        try {
            String password = reader.apply(this);
            last = password;
            warned.set(false);
            return password;
        } catch (BackendUnavailableException e) {
            String previous = last;
            if (previous == null) {
                throw e;
            }
            if (warned.compareAndSet(false, true)) {
                System.getLogger("io.locker.internal.PasswordSource")
                        .log(
                                Level.WARNING,
                                "The client will keep using its previous password. " + e.getMessage(),
                                e.getCause());
            }
            return previous;
        }
    }

    /**
     * Returns the {@linkplain PasswordFile#hint hint} for the last password from a file, or an empty string. It is for
     * the message of a refused login. No I/O.
     */
    public String hint() {
        PasswordFile file = lastFile;
        return file == null ? "" : file.hint();
    }

    /** Returns whether the last password came from a file with a byte order mark. No I/O. */
    public boolean hadByteOrderMark() {
        PasswordFile file = lastFile;
        return file != null && file.hasByteOrderMark();
    }

    private String readFile(Path path) {
        try {
            PasswordFile file = PasswordFile.read(path);
            if (file.password().isEmpty()) {
                throw UnusableFileException.error(
                        "The first line of the password file is empty. passwordFile=" + path, null);
            }
            lastFile = file;
            return file.password();
        } catch (IOException e) {
            throw UnusableFileException.error(
                    "The password file cannot be read. passwordFile=" + path + " detail=" + e.getMessage(), e);
        }
    }
}

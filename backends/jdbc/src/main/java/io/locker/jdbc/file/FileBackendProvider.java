package io.locker.jdbc.file;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import java.nio.file.Path;
import java.util.Set;

/**
 * The provider of {@code file:} backends, which keep locks in an SQLite database on this machine.
 *
 * <p>{@code file:/var/lib/app/locks} names a directory, which is created if it is missing. {@code file:~/locks} is in
 * the user's home, and {@code file:locks} is relative to the working directory. {@code file:} alone is
 * {@code ~/.local/state/locker}, or {@code $XDG_STATE_HOME/locker} if the home cannot be written. The only parameter is
 * {@code lookAgain}, the maximum interval in milliseconds at which a waiter polls.
 */
public final class FileBackendProvider implements BackendProvider {
    private static final String SCHEME = "file";

    @Override
    public Set<String> schemes() {
        return Set.of(SCHEME);
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        FileExaminer.examine(request.uri(), checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        FileAddress location = FileAddress.unambiguous(request.uri());
        return FileBackend.open(location, request.requestTimeout(), request.time());
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        FileAddress location = FileAddress.unambiguous(request.uri());
        return FileBackend.open(location, request.requestTimeout(), request.time(), false);
    }

    /**
     * Returns the absolute directory that a {@code file:} address names, without creating it.
     *
     * @throws IllegalArgumentException if the address is invalid
     */
    public static Path directory(BackendUri uri) {
        return FileAddress.of(uri).directory();
    }

    /**
     * Returns whether opening an address would create a store. Creates nothing itself.
     *
     * @return false if a store exists, or if none can be created there, in which case opening reports the reason
     * @throws IllegalArgumentException if opening would refuse the address
     */
    public static boolean wouldCreateStore(BackendUri uri) {
        return FileAddress.unambiguous(uri).wouldCreateStore();
    }
}

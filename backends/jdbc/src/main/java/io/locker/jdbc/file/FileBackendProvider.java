package io.locker.jdbc.file;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;

/**
 * Opens {@code file:} backends, which keep locks in an SQLite database on this machine.
 *
 * <p>{@code file:/var/lib/app/locks} names a directory, made if it is missing; {@code file:~/locks} one in the user's
 * home; {@code file:locks} one below the directory in which the process was started. {@code file:} alone is
 * {@code $XDG_STATE_HOME/locker}, or {@code ~/.local/state/locker}. The one parameter is {@code lookAgain}, how many
 * milliseconds a waiter waits at most before it looks again by itself.
 */
public final class FileBackendProvider implements BackendProvider {
    private static final String SCHEME = "file";

    /** Makes the provider; called by the service loader. */
    public FileBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of(SCHEME);
    }

    @Override
    public Backend open(OpenRequest request) {
        FileAddress location = FileAddress.of(request.uri());
        LiteralPathDirectoryCheck.refuse(request.uri(), location);
        return FileBackend.open(location, request.requestTimeout(), request.time());
    }

    /**
     * Says which directory an address names, without looking at it.
     *
     * @param uri a {@code file:} address
     * @return an absolute path
     * @throws IllegalArgumentException if the address makes no sense
     */
    public static Path directory(BackendUri uri) {
        return FileAddress.of(uri).directory();
    }

    /**
     * Says whether opening an address would create a store. Creates nothing itself.
     *
     * @param uri a {@code file:} address
     * @return false if a store is there, or if none can be created there, so that opening fails and says why
     * @throws IllegalArgumentException if opening would refuse the address
     */
    public static boolean wouldCreateStore(BackendUri uri) {
        FileAddress location = FileAddress.of(uri);
        LiteralPathDirectoryCheck.refuse(uri, location);
        Path existing = location.database();
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing != null
                && !existing.equals(location.database())
                && Files.isDirectory(existing)
                && Files.isWritable(existing)
                && Files.isExecutable(existing);
    }
}

package io.locker.jdbc.file;

import io.locker.internal.text.UserHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The directory of {@code file:} without a path.
 *
 * <p>It is in the user's home, so that all processes of a user share their locks, whether a shell or cron has started
 * them. {@code XDG_STATE_HOME} serves only a user who cannot write there.
 *
 * @param directory the directory to use
 * @param passedOver the other of the two candidates, if there are two
 */
record DefaultStore(Path directory, Optional<Path> passedOver) {
    private static final String IN_HOME = ".local/state/locker";

    /**
     * Chooses the directory, and creates nothing.
     *
     * @throws IllegalArgumentException if the user has neither a home nor the variable
     */
    static DefaultStore of(Map<String, String> environment, UserHome user) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        if (!state.startsWith("/")) {
            return new DefaultStore(user.directory().resolve(IN_HOME), Optional.empty());
        }
        Path ofVariable = Path.of(state, "locker");
        Path inHome;
        try {
            inHome = user.directory().resolve(IN_HOME);
        } catch (IllegalArgumentException noHome) {
            return new DefaultStore(ofVariable, Optional.empty());
        }
        return DataFileCreator.mayCreateFilesIn(inHome)
                ? new DefaultStore(inHome, Optional.of(ofVariable))
                : new DefaultStore(ofVariable, Optional.of(inHome));
    }

    /**
     * Refuses to pass over a store that exists: its clients would hold the same locks, and its data would be lost.
     *
     * @throws IllegalArgumentException if the other candidate has a store of its own
     */
    void requireNoOtherStore() {
        Path other = passedOver.orElse(directory);
        if (Files.exists(other.resolve(FileAddress.DATABASE)) && !isSameDirectory(other)) {
            throw new IllegalArgumentException(
                    "The default store is in the user's home, or under XDG_STATE_HOME if the home cannot be written,"
                            + " but the other place has a store. Name the store that you mean in the address of every"
                            + " client, as file:DIRECTORY. Or stop all clients, and move the other store's files"
                            + " locker.db* and locker.sessions to the default; if both have a store, remove one."
                            + " default=" + directory + " other=" + other);
        }
    }

    private boolean isSameDirectory(Path other) {
        try {
            return Files.isSameFile(directory, other);
        } catch (IOException missing) {
            return false;
        }
    }
}

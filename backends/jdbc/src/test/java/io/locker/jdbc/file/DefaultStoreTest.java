package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.internal.text.UserHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which directory {@code file:} is for a user who has set {@code XDG_STATE_HOME}. */
final class DefaultStoreTest {
    @TempDir
    Path temp;

    private Path open(String home, Path state) {
        Map<String, String> environment = Map.of("XDG_STATE_HOME", state.toString());
        DefaultStore store = DefaultStore.of(environment, new UserHome(environment, home));
        store.requireNoOtherStore();
        return store.directory();
    }

    private static Path makeStore(Path directory) throws IOException {
        Files.createFile(Files.createDirectories(directory).resolve("locker.db"));
        return directory;
    }

    @Test
    void theVariableDoesNotGiveAShellAnotherStoreThanCron() {
        assertThat(open(temp.toString(), temp.resolve("state"))).isEqualTo(temp.resolve(".local/state/locker"));
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void theVariableServesWithoutAHomeThatCanBeWritten() throws IOException {
        Path unwritable = Files.createFile(temp.resolve("no directory"));

        assertThat(open(unwritable.toString(), temp)).isEqualTo(temp.resolve("locker"));
        assertThat(open("?", temp)).isEqualTo(temp.resolve("locker"));
    }

    @Test
    void aStoreUnderTheVariableIsNotLeftBehind() throws IOException {
        Path other = makeStore(temp.resolve("state/locker"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> open(temp.toString(), temp.resolve("state")))
                .withMessageContainingAll(
                        "file:DIRECTORY", "move", "default=" + temp.resolve(".local/state/locker"), "other=" + other);
    }

    @Test
    void theVariableMayLeadToTheStoreInTheHome() throws IOException {
        Path store = makeStore(temp.resolve(".local/state/locker"));
        Path link = Files.createSymbolicLink(temp.resolve("link"), temp.resolve(".local/state"));

        assertThat(open(temp.toString(), temp.resolve(".local/state"))).isEqualTo(store);
        assertThat(open(temp.toString(), link)).isEqualTo(store);
    }

    @Test
    void theServersDataUnderTheVariableAreNoStore() throws IOException {
        Files.createDirectories(temp.resolve("state/locker/server"));

        assertThat(open(temp.toString(), temp.resolve("state"))).isEqualTo(temp.resolve(".local/state/locker"));
    }
}

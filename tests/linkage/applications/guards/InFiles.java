package program;

import io.locker.guards.StaleTokenException;
import io.locker.guards.file.FileGuard;
import java.nio.file.Files;
import java.nio.file.Path;

/** The guard of a directory. */
final class InFiles implements Standalone {
    @Override
    public void check() throws Exception {
        Path directory = Files.createTempDirectory("guarded");
        FileGuard guard = new FileGuard(directory);
        guard.write(Main.NEWER, out -> out.write('2'));
        Expect.failure(StaleTokenException.class, () -> guard.write(Main.OLDER, out -> out.write('1')));
        Expect.equal("2", Files.readString(directory.resolve("stock")));
    }
}

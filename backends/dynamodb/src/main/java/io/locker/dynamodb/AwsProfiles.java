package io.locker.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * Reads the two files of AWS profiles. The SDK's own reader refuses a byte order mark, and names no file in its errors.
 */
final class AwsProfiles {
    private static final Object MUTEX = new Object();
    private static final Deque<Copy> COPIES = new ConcurrentLinkedDeque<>();

    @GuardedBy("MUTEX")
    private static int users;

    private record Copy(
            Path file, String property, @Nullable String original) {}

    private AwsProfiles() {}

    /** Returns the profiles of both files. Like the SDK, it skips a file that is missing or unreadable. */
    static ProfileFile read() {
        synchronized (MUTEX) {
            ProfileFile.Aggregator all = ProfileFile.aggregator();
            ProfileFileLocation.credentialsFileLocation()
                    .ifPresent(file -> all.addFile(parse(file, ProfileFile.Type.CREDENTIALS)));
            ProfileFileLocation.configurationFileLocation()
                    .ifPresent(file -> all.addFile(parse(file, ProfileFile.Type.CONFIGURATION)));
            return all.build();
        }
    }

    private static ProfileFile parse(Path file, ProfileFile.Type type) {
        try {
            byte[] bytes = UserFile.bytes(file);
            // Without a mark, the SDK tolerates other encodings, as in a comment.
            byte[] plain = !UserFile.hasByteOrderMark(bytes)
                    ? bytes
                    : UserFile.decode(bytes).getBytes(UTF_8);
            return ProfileFile.builder()
                    .type(type)
                    .content(new ByteArrayInputStream(plain))
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw UnusableFileException.error(
                    "A file of AWS profiles cannot be read. file=" + file + " detail=" + e.getMessage(), e);
        }
    }

    /**
     * Runs an action that builds clients of the SDK, each of which parses the files again even if it is given profiles.
     * Meanwhile, the SDK's system property for a file with a byte order mark names a private copy without one. That
     * disturbs no other client in the process, because none could be built with the original.
     */
    static <T> T withUnmarkedFiles(Supplier<T> action) {
        try {
            enter();
            return action.get();
        } finally {
            leave();
        }
    }

    private static void enter() {
        synchronized (MUTEX) {
            users++;
            ProfileFileLocation.credentialsFileLocation()
                    .ifPresent(file -> replaceIfMarked(file, ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE));
            ProfileFileLocation.configurationFileLocation()
                    .ifPresent(file -> replaceIfMarked(file, ProfileFileSystemSetting.AWS_CONFIG_FILE));
        }
    }

    private static void replaceIfMarked(Path file, ProfileFileSystemSetting setting) {
        try {
            byte[] bytes = UserFile.bytes(file);
            if (UserFile.hasByteOrderMark(bytes)) {
                Path copy = Files.createTempFile("locker-aws-", "");
                copy.toFile().deleteOnExit();
                COPIES.push(new Copy(copy, setting.property(), System.getProperty(setting.property())));
                System.setProperty(
                        setting.property(),
                        Files.writeString(copy, UserFile.decode(bytes)).toString());
            }
        } catch (IOException | IllegalArgumentException e) {
            throw UnusableFileException.error(
                    "A file of AWS profiles cannot be copied; save it as UTF-8 without a byte order mark. file=" + file
                            + " detail=" + e.getMessage(),
                    e);
        }
    }

    private static void leave() {
        synchronized (MUTEX) {
            users--;
            while (users == 0 && !COPIES.isEmpty()) {
                Copy copy = COPIES.pop();
                if (copy.original == null) {
                    System.clearProperty(copy.property);
                } else {
                    System.setProperty(copy.property, copy.original);
                }
                copy.file.toFile().delete();
            }
        }
    }

    /** Returns whether a profile has a setting whose name matches a regular expression. */
    static boolean has(Profile profile, String names) {
        return profile.properties().keySet().stream().anyMatch(name -> name.matches(names));
    }
}

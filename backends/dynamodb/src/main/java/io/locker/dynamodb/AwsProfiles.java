package io.locker.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/**
 * Reads the two files of AWS profiles. The SDK's own reader refuses a byte order mark, and names no file in its errors.
 */
final class AwsProfiles {
    private AwsProfiles() {}

    /** Returns the profiles of both files. Like the SDK, it skips a file that is missing or unreadable. */
    static ProfileFile read() {
        ProfileFile.Aggregator all = ProfileFile.aggregator();
        ProfileFileLocation.credentialsFileLocation()
                .ifPresent(file -> all.addFile(parse(file, ProfileFile.Type.CREDENTIALS)));
        ProfileFileLocation.configurationFileLocation()
                .ifPresent(file -> all.addFile(parse(file, ProfileFile.Type.CONFIGURATION)));
        return all.build();
    }

    private static ProfileFile parse(Path file, ProfileFile.Type type) {
        try {
            byte[] bytes = UserFile.bytes(file);
            // Without a mark, the SDK tolerates other encodings, as in a comment.
            byte[] plain = UserFile.markedCharset(bytes).isEmpty()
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

    /** Refuses a file with a byte order mark, for a login whose client the SDK builds from its own reading. */
    static void requireUnmarked() {
        Stream.of(ProfileFileLocation.credentialsFileLocation(), ProfileFileLocation.configurationFileLocation())
                .flatMap(Optional::stream)
                .filter(AwsProfiles::isMarked)
                .findFirst()
                .ifPresent(file -> {
                    throw UnusableFileException.error(
                            "For SSO and aws login, the AWS SDK needs UTF-8 without a byte order mark; save the file so."
                                    + " file=" + file,
                            null);
                });
    }

    private static boolean isMarked(Path file) {
        try {
            return UserFile.markedCharset(UserFile.bytes(file)).isPresent();
        } catch (IOException beingReplaced) {
            return false;
        }
    }

    /** Returns whether a profile has a setting whose name matches a regular expression. */
    static boolean has(Profile profile, String names) {
        return profile.properties().keySet().stream().anyMatch(name -> name.matches(names));
    }
}

package io.locker.dynamodb;

import io.locker.internal.text.UnusableFileException;
import java.nio.file.Path;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/** Lets the SDK read the two files of AWS profiles, and adds the name of the file to its errors. */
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
            return ProfileFile.builder().type(type).content(file).build();
        } catch (RuntimeException e) {
            throw UnusableFileException.error(
                    "A file of AWS profiles cannot be read; check its syntax, and save it as UTF-8 without a byte order"
                            + " mark. file=" + file + " detail=" + e.getMessage(),
                    e);
        }
    }

    /** Returns whether a profile has a setting whose name matches a regular expression. */
    static boolean has(Profile profile, String names) {
        return profile.properties().keySet().stream().anyMatch(name -> name.matches(names));
    }
}

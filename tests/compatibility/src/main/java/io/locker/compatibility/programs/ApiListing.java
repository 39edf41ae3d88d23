package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the {@code api.txt} files of a source tree offer.
 *
 * @param types the top-level types that are written in Java
 * @param otherLines everything else, such as addresses, properties and Protobuf fields
 */
record ApiListing(Set<String> types, Set<String> otherLines) {
    private static final Pattern TYPE =
            Pattern.compile("(?:public|protected) .*?(?:class|interface|enum|record) (\\w+)");

    /** Reads the listings of the modules, which are at most two levels below the root. */
    static ApiListing under(Path root) throws IOException {
        ApiListing listing = new ApiListing(new TreeSet<>(), new TreeSet<>());
        try (Stream<Path> files = Files.find(root, 3, (file, attributes) -> file.endsWith("api.txt"))) {
            for (Path file : files.toList()) {
                listing.add(file);
            }
        }
        return listing;
    }

    private void add(Path file) throws IOException {
        boolean isJava = !Files.isDirectory(file.resolveSibling("src/main/kotlin"));
        String inPackage = "";
        String heading = "";
        for (String line : Files.readAllLines(file)) {
            boolean isMember = line.startsWith(" ");
            heading = isMember ? heading : line;
            Matcher type = TYPE.matcher(heading);
            if (line.startsWith("package ")) {
                inPackage = line.substring("package ".length());
            } else if (isJava && type.lookingAt()) {
                types.add(inPackage + "." + type.group(1));
            } else {
                otherLines.add(isMember ? heading + ": " + line.strip() : line);
            }
        }
    }
}

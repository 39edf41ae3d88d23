package io.locker.versioned;

import io.locker.internal.text.UserFile;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the small files that a user names, such as tokens and settings, by the same rules as the rest of Locker. */
public final class StoreFiles {
    private StoreFiles() {}

    /**
     * Reads a file.
     *
     * @param file the file
     * @return its contents
     * @throws IOException if it is unreadable or too large; the message gives the reason
     */
    public static byte[] bytes(Path file) throws IOException {
        return UserFile.bytes(file);
    }

    /**
     * Reads a text file in UTF-8, which may begin with a byte order mark.
     *
     * @param file the file
     * @return its text, without the mark
     * @throws IOException if it is unreadable, too large or not text; the message gives the reason
     */
    public static String text(Path file) throws IOException {
        return UserFile.text(file);
    }
}

package io.locker.internal.credentials;

import io.locker.internal.text.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The contents of a file whose first line is a password. Not a record, so that it is never printed by accident. */
public final class PasswordFile {
    private final String password;
    private final String hint;
    private final boolean hasByteOrderMark;

    private PasswordFile(String password, String hint, boolean hasByteOrderMark) {
        this.password = password;
        this.hint = hint;
        this.hasByteOrderMark = hasByteOrderMark;
    }

    /**
     * Reads a file.
     *
     * @throws IOException if {@link UserFile} refuses the file; the message gives the reason
     */
    public static PasswordFile read(Path file) throws IOException {
        byte[] bytes = UserFile.bytes(file);
        List<String> lines;
        try {
            lines = UserFile.decode(bytes).lines().limit(2).toList();
        } catch (IllegalArgumentException notText) {
            throw new IOException(notText.getMessage(), notText);
        }
        String password = lines.isEmpty() ? "" : lines.getFirst();
        String oddity = oddity(password, lines.size() > 1 && !lines.get(1).isBlank());
        String hint = oddity.isEmpty() ? "" : " hint=\"" + oddity + "\" file=" + file;
        return new PasswordFile(password, hint, UserFile.hasByteOrderMark(bytes));
    }

    private static String oddity(String password, boolean hasMoreText) {
        if (password.isEmpty()) {
            return "";
        }
        if (UserFile.isBlank(password.charAt(password.length() - 1))) {
            return "The password has a trailing space or other blank, which counts as part of it.";
        }
        if (UserFile.isBlank(password.charAt(0))) {
            return "The password has a leading space or other blank, which counts as part of it.";
        }
        if (password.matches("([\"']).*\\1")) {
            return "The password is in quotes, which count as part of it.";
        }
        return hasMoreText ? "The password file has several lines, and only the first one is the password." : "";
    }

    /** Returns the first line, exactly as it is written. It may be empty. */
    public String password() {
        return password;
    }

    /**
     * Returns fields with a leading space for the message of a refused login, if the password looks as if it was saved
     * by mistake. Otherwise returns an empty string.
     */
    public String hint() {
        return hint;
    }

    boolean hasByteOrderMark() {
        return hasByteOrderMark;
    }
}

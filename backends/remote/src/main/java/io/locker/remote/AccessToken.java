package io.locker.remote;

import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import io.locker.spi.BackendUri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The client's access token. Not a record, so that it is never printed by accident. */
final class AccessToken {
    /** The token is sent in a header, which allows only printable ASCII. */
    private static final Pattern FORM = Pattern.compile("[!-~]+");

    private final @Nullable String text;
    private final @Nullable Path file;

    private AccessToken(@Nullable String text, @Nullable Path file) {
        this.text = text;
        this.file = file;
    }

    /** Reads the token, or the name of its file, from an address. */
    static AccessToken of(BackendUri uri) {
        String text = uri.parameters().get("token");
        Path file = uri.file("tokenFile").orElse(null);
        if (text != null && file != null) {
            throw new IllegalArgumentException("Set either token or tokenFile, not both. address=" + uri);
        }
        if (text != null && !FORM.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "A token must consist of printable ASCII characters, without spaces. address=" + uri);
        }
        return new AccessToken(text, file);
    }

    /** Returns the token; null if there is none. A file is read each time, as the token in it may be replaced. */
    @Nullable
    String text() {
        return file == null ? text : read(file);
    }

    private static String read(Path file) {
        try {
            String read = UserFile.text(file).strip();
            if (!FORM.matcher(read).matches()) {
                throw UnusableFileException.error(
                        "The file must contain only a token of printable ASCII characters, without spaces. file="
                                + file,
                        null);
            }
            return read;
        } catch (IOException e) {
            throw UnusableFileException.error(
                    "The token cannot be read. file=" + file + " detail=" + e.getMessage(), e);
        }
    }
}

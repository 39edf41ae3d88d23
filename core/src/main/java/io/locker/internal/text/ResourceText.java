package io.locker.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the scripts and templates in Locker's jars, so that their text does not depend on where a jar was built. */
public final class ResourceText {

    private ResourceText() {}

    /**
     * Returns the text of a resource, with LF at the end of each line.
     *
     * @param name the name of the resource, for messages
     * @param content the result of {@link Class#getResourceAsStream}, which this method closes
     * @throws IllegalStateException if the resource is missing
     * @throws UncheckedIOException if the resource cannot be read, or is not UTF-8
     */
    public static String read(String name, @Nullable InputStream content) {
        if (content == null) {
            throw new IllegalStateException("One of Locker's resources is missing from its jar. resource=" + name);
        }
        try (content) {
            ByteBuffer bytes = ByteBuffer.wrap(content.readAllBytes());
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("One of Locker's resources cannot be read as UTF-8. resource=" + name, e);
        }
    }
}

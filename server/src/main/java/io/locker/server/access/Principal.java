package io.locker.server.access;

import java.util.regex.Pattern;

/**
 * An authenticated user.
 *
 * @param name the user name: 1 to {@value #MAX_NAME} ASCII letters, digits or characters of {@code . _ - @ : / + =},
 *     beginning with a letter or a digit. Thus no two names look alike, and a name is unambiguous as a prefix of other
 *     text
 */
public record Principal(String name) {
    /** The maximum length of a name. It is a prefix of session ids, whose length is limited. */
    public static final int MAX_NAME = 64;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@:/+=-]{0," + (MAX_NAME - 1) + "}");

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public Principal {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("A user name must have 1 to " + MAX_NAME
                    + " characters: ASCII letters and digits, and . _ - @ : / + = after the first. name=\"" + name
                    + "\"");
        }
    }

    @Override
    public String toString() {
        return name;
    }
}

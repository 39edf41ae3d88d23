package io.locker.internal.credentials;

import io.locker.spi.BackendUri;
import org.jspecify.annotations.Nullable;

/**
 * A user name and a password, both decoded. Each backend decides what a missing part means.
 *
 * @param user the user name; empty if none is given
 * @param fixedPassword the password in the address; null if none is given, which differs from an empty one
 * @param source the source of a password that replaces the fixed one; null for none
 */
public record Credentials(
        String user,
        @Nullable String fixedPassword,
        @Nullable PasswordSource source) {
    /** Credentials with neither a user name nor a password. */
    public static final Credentials NONE = new Credentials("", null);

    /** Creates credentials that never change. An empty user name or a null password stands for none. */
    public Credentials(String user, @Nullable String password) {
        this(user, password, null);
    }

    /**
     * Returns the password for a new connection, or null if there is none. With a source, this method
     * {@linkplain PasswordSource#read reads} it.
     */
    public @Nullable String password() {
        return source == null ? fixedPassword : source.read();
    }

    /** Returns the source's {@linkplain PasswordSource#hint hint} for a refused login, or an empty string. */
    public String hint() {
        return source == null ? "" : source.hint();
    }

    /** Parses {@code user[:password]}. The password may contain further colons. */
    static Credentials parse(String encoded) {
        int colon = encoded.indexOf(':');
        return colon < 0
                ? new Credentials(BackendUri.decode(encoded), null)
                : new Credentials(
                        BackendUri.decode(encoded.substring(0, colon)),
                        BackendUri.decode(encoded.substring(colon + 1)));
    }

    /** Returns a placeholder that hides the user name too, because Redis treats a single word as a password. */
    @Override
    public String toString() {
        return "***";
    }
}

package io.locker.server.access;

import io.locker.internal.text.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The access tokens of users: lines of {@code user: sha256:HEX}. A user may have several, for example while a token is
 * being replaced.
 *
 * <p>A token is long and random, so it cannot be guessed and a plain hash reveals nothing; a deliberately slow hash
 * helps only with secrets that people choose. A text shorter than {@value #SHORTEST} characters is therefore never
 * accepted as a token, even if the file lists it.
 *
 * <p>A user name has up to 64 characters: ASCII letters, digits and {@code . _ - @ : / + =}. It must begin with a
 * letter or a digit.
 */
public final class AuthenticationTokens {
    static final int SHORTEST = 32;

    private static final Pattern LINE = Pattern.compile("(\\S+):\\s+sha256:([0-9a-f]{64})");

    private final List<Known> known;

    private record Known(Principal user, String hash) {}

    private AuthenticationTokens(List<Known> known) {
        this.known = known;
    }

    /** Parses the token file; throws IllegalArgumentException with the number of an invalid line. */
    static AuthenticationTokens parse(String text) {
        List<Known> known = new ArrayList<>();
        ConfigLineReader.each("The tokens cannot be read.", text, (number, line) -> {
            Matcher matcher = LINE.matcher(ConfigLineReader.withoutRemark(line));
            if (!matcher.matches()) {
                // The message omits the line, which may contain a token instead of its hash.
                throw new IllegalArgumentException("A line must have the form user: sha256:HEX, with 64 digits.");
            }
            known.add(new Known(new Principal(matcher.group(1)), matcher.group(2)));
        });
        return new AuthenticationTokens(known);
    }

    /** Returns the owner of a token. The time taken depends neither on the token nor on its position in the file. */
    Optional<Principal> find(String token) {
        byte[] hash = hash(token).getBytes(StandardCharsets.US_ASCII);
        Principal found = null;
        for (Known one : known) {
            boolean equal = MessageDigest.isEqual(one.hash().getBytes(StandardCharsets.US_ASCII), hash);
            found = equal ? one.user() : found;
        }
        return token.length() < SHORTEST ? Optional.empty() : Optional.ofNullable(found);
    }

    /** Returns a hash as 64 digits. */
    private static String hash(String token) {
        return Digests.sha256(token.getBytes(StandardCharsets.UTF_8));
    }
}

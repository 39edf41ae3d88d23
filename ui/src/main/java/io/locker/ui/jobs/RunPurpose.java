package io.locker.ui.jobs;

import io.locker.internal.text.Texts;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The purpose of a claim of {@code locker run}. A nested run is another process with another session, so it names the
 * enclosing run in its purpose, which every backend and every version stores: {@code backup.sh [in SESSION]}.
 *
 * @param text the purpose for people
 * @param enclosingSession the session of the run whose command started this one, or null
 */
public record RunPurpose(String text, @Nullable String enclosingSession) {
    private static final int MAX_LENGTH = 200;
    private static final String SESSION = "[\\p{Graph}&&[^\\]]]{1,128}";
    private static final Pattern NESTED = Pattern.compile("(.*) \\[in (" + SESSION + ")]", Pattern.DOTALL);

    /** Parses the purpose of any claim into its text and its enclosing session, if there is one. */
    public static RunPurpose decode(String purpose) {
        if (!purpose.endsWith("]")) {
            return new RunPurpose(purpose, null);
        }
        Matcher nested = NESTED.matcher(purpose);
        return nested.matches() ? new RunPurpose(nested.group(1), nested.group(2)) : new RunPurpose(purpose, null);
    }

    /** Returns the purpose to store. Shortens the text to make room for the session, and omits an invalid session. */
    public String encode() {
        if (enclosingSession == null || !enclosingSession.matches(SESSION)) {
            return text;
        }
        String suffix = " [in " + enclosingSession + "]";
        return Texts.truncate(text, MAX_LENGTH - suffix.length()) + suffix;
    }
}

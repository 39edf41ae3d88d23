package io.locker.internal.text;

import java.util.Locale;
import java.util.Optional;

/** Reads the booleans that users write in settings and addresses. */
public final class BooleanText {
    private BooleanText() {}

    /** Parses {@code true} or {@code false}, in any letter case. Returns empty for any other text. */
    public static Optional<Boolean> parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> Optional.of(true);
            case "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}

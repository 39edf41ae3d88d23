package io.locker.election;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that a leader attaches to the lock of its election: a header line with the kind and the leader's token,
 * followed by the text. The election ignores any other attached value.
 *
 * @param text the value, or the name of the next leader
 */
public record LeaderAttachment(Kind kind, FencingToken token, String text) {
    private static final Pattern FORM =
            Pattern.compile("election/1 (value|next) ([1-9][0-9]{0,18})\n(.*)", Pattern.DOTALL);

    /** The kind of attached text. */
    public enum Kind {
        /** The value that the leader has published. */
        VALUE("value"),
        /** The name of the designated successor; any other candidate that is granted the lock releases it. */
        NEXT("next");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /** Parses the attached value of a lock; returns an empty result if no leader attached it. */
    public static Optional<LeaderAttachment> of(Optional<LockInfo.AttachedValue> attached) {
        return attached.map(value -> FORM.matcher(value.text()))
                .filter(Matcher::matches)
                .flatMap(LeaderAttachment::read);
    }

    private static Optional<LeaderAttachment> read(Matcher form) {
        try {
            Kind kind = form.group(1).equals(Kind.NEXT.word) ? Kind.NEXT : Kind.VALUE;
            return Optional.of(new LeaderAttachment(kind, FencingToken.parse(form.group(2)), form.group(3)));
        } catch (IllegalArgumentException tooGreat) {
            return Optional.empty();
        }
    }

    /** The text to attach. */
    String encode() {
        return "election/1 " + kind.word + " " + token + "\n" + text;
    }

    /** Whether a candidate that got the lock is to let it pass, as another one is meant. */
    boolean passesBy(String candidate) {
        return kind == Kind.NEXT && !text.equals(candidate);
    }
}

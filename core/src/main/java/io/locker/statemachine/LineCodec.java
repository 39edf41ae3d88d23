package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.LockView.Waiter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The text format of facts, one per line: words, then fields {@code key=value}, separated by spaces. A field that is
 * empty or 0 is omitted. Characters that would break a line or a word are escaped: {@code %XX}, or {@code %uXXXX} above
 * 255.
 */
public final class LineCodec {
    private static final String HEX = "0123456789ABCDEF";

    private LineCodec() {}

    /** Returns one fact as a line without a line terminator. */
    public static String line(Consumer<Writer> fact) {
        Writer writer = Writer.ofText();
        fact.accept(writer);
        return writer.text();
    }

    /** Reads a number of decimal digits, not negative. */
    static long parseNumber(String text) {
        return parseNumber(text, 0, text.length());
    }

    private static long parseNumber(String text, int from, int to) {
        long value = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9 || value > (Long.MAX_VALUE - digit) / 10) {
                throw noNumber(text.substring(from, to));
            }
            value = value * 10 + digit;
        }
        if (from == to) {
            throw noNumber("");
        }
        return value;
    }

    static int parseInt(String text) {
        long value = parseNumber(text);
        if (value > Integer.MAX_VALUE) {
            throw noNumber(text);
        }
        return (int) value;
    }

    private static IllegalArgumentException noNumber(String text) {
        return new IllegalArgumentException("A number must consist of decimal digits and be in range. text=" + text);
    }

    /** Writes facts. */
    public static final class Writer {
        private final StringBuilder out = new StringBuilder(128);
        private final Consumer<StringBuilder> endOfLine;

        private Writer(Consumer<StringBuilder> endOfLine) {
            this.endOfLine = endOfLine;
        }

        /** Returns a writer that collects its lines in one {@link #text}. */
        static Writer ofText() {
            return new Writer(text -> text.append('\n'));
        }

        /** Returns a writer that passes on each complete line, without a line terminator. */
        static Writer ofLines(Consumer<String> lines) {
            return new Writer(line -> {
                lines.accept(line.toString());
                line.setLength(0);
            });
        }

        /** Returns what was written and not passed on. */
        String text() {
            return out.toString();
        }

        /** Starts a line with the word that identifies its kind. */
        public Writer fact(String kind) {
            out.append(kind);
            return this;
        }

        /** Writes any text as one word. */
        public Writer word(String text) {
            out.append(' ');
            escape(text);
            return this;
        }

        /** Writes a number, which must not be negative. */
        public Writer number(long number) {
            out.append(' ').append(number);
            return this;
        }

        /** Writes any text as a field, unless it is empty. */
        public Writer field(String key, String text) {
            if (!text.isEmpty()) {
                out.append(' ').append(key).append('=');
                escape(text);
            }
            return this;
        }

        Writer field(String key, long number) {
            if (number != 0) {
                out.append(' ').append(key).append('=').append(number);
            }
            return this;
        }

        /** Writes a claim: its id, its demand and its fields. */
        public Writer claim(Claim claim) {
            return claimHead(claim).claimFields(claim);
        }

        Writer claimHead(Claim claim) {
            return id(claim.id()).word(claim.demand().toString());
        }

        Writer claimFields(Claim claim) {
            ClaimOrigin origin = claim.origin();
            field("holder", origin.holder());
            field("purpose", origin.purpose());
            field("actor", origin.actor());
            field("payload", claim.payload());
            for (LockName other : claim.together()) {
                field("with", other.value());
            }
            return this;
        }

        /** Writes a grant, without the fields of its claim. */
        Writer grant(Grant grant) {
            return claimHead(grant.claim()).field("token", grant.token()).field("since", grant.since());
        }

        Writer broken(Reply.Broken note) {
            return field("token", note.token()).field("by", note.by()).field("reason", note.reason());
        }

        Writer attached(LockAttachment value) {
            return field("at", value.at()).field("until", value.until()).field("text", value.text());
        }

        /** Writes the id of a claim as a word. */
        public Writer id(ClaimId id) {
            word(id.session());
            out.append('/').append(id.number());
            return this;
        }

        void end() {
            endOfLine.accept(out);
        }

        /** Appends the plain parts of the text in one piece each, which is mostly the whole text. */
        private void escape(String text) {
            int plainFrom = 0;
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c < 0x7f ? c > ' ' && c != '%' : isPlainBeyondAscii(c)) {
                    continue;
                }
                if (i + 1 < text.length() && Character.isSurrogatePair(c, text.charAt(i + 1))) {
                    i++;
                } else {
                    out.append(text, plainFrom, i);
                    escape(c);
                    plainFrom = i + 1;
                }
            }
            out.append(text.substring(plainFrom));
        }

        private static boolean isPlainBeyondAscii(char c) {
            return c > 0xa0 && !Character.isSurrogate(c) && !Character.isSpaceChar(c);
        }

        private void escape(char c) {
            if (c > 0xff) {
                out.append("%u").append(HEX.charAt(c >> 12)).append(HEX.charAt(c >> 8 & 15));
            } else {
                out.append('%');
            }
            out.append(HEX.charAt(c >> 4 & 15)).append(HEX.charAt(c & 15));
        }
    }

    /**
     * Reads one fact. Fields come in the order in which they are written; whatever is left at {@link #end()} is
     * unknown, and refused.
     */
    public static final class Reader {
        private final String line;
        private final @Nullable SharedCopies copies;
        private int next;

        /** Creates a reader for one line that a {@link Writer} wrote. */
        public Reader(String line) {
            this(line, null);
        }

        /** Creates a reader whose results share their texts with those of earlier lines, unless given null. */
        Reader(String line, @Nullable SharedCopies copies) {
            this.line = line;
            this.copies = copies;
        }

        private String shared(String text) {
            return copies == null ? text : copies.of(text);
        }

        /** Returns the next word, which must be present. */
        public String word() {
            int from = beginWord();
            return shared(unescape(line.substring(from, passWord())));
        }

        /** Returns the next word as a number, which is not negative. */
        public long number() {
            int from = beginWord();
            return parseNumber(line, from, passWord());
        }

        /** Returns the text of a field, or an empty text if it is absent. */
        public String text(String key) {
            if (!isNext(key)) {
                return "";
            }
            int from = next + key.length() + 1;
            return shared(unescape(line.substring(from, passField(key))));
        }

        /** Returns the number in a field, or 0 if it is absent. */
        long number(String key) {
            if (!isNext(key)) {
                return 0;
            }
            int from = next + key.length() + 1;
            return parseNumber(line, from, passField(key));
        }

        public ClaimId id() {
            return ClaimId.parse(word());
        }

        public Demand demand() {
            return Demand.parse(word());
        }

        /** Reads the fields of a claim whose id and demand have been read. */
        public Claim claim(ClaimId id, Demand demand) {
            ClaimOrigin origin = new ClaimOrigin(text("holder"), text("purpose"), text("actor"));
            String payload = text("payload");
            return new Claim(id, demand, origin, payload, isNext("with") ? together() : List.of());
        }

        private List<LockName> together() {
            List<LockName> together = new ArrayList<>();
            while (isNext("with")) {
                String name = text("with");
                together.add(copies == null ? new LockName(name) : copies.name(name));
            }
            return together;
        }

        Grant grant() {
            ClaimId id = id();
            Demand demand = demand();
            long token = number("token");
            long since = number("since");
            return new Grant(claim(id, demand), token, since);
        }

        Grant.LingeringGrant lingering() {
            ClaimId id = id();
            Demand demand = demand();
            long token = number("token");
            long since = number("since");
            long until = number("until");
            return new Grant.LingeringGrant(new Grant(claim(id, demand), token, since), until);
        }

        Waiter waiter() {
            ClaimId id = id();
            Demand demand = demand();
            long number = number();
            return new Waiter(claim(id, demand), number);
        }

        Reply.Broken broken() {
            long token = number("token");
            return new Reply.Broken(text("by"), text("reason"), token);
        }

        LockAttachment attached() {
            long at = number("at");
            long until = number("until");
            return new LockAttachment(text("text"), at, until);
        }

        /** Returns whether any unread text remains. */
        public boolean hasMore() {
            return next < line.length();
        }

        /** Throws if any unread text remains. */
        public void end() {
            if (next < line.length()) {
                throw new IllegalArgumentException("The line has an unknown field. field=" + line.substring(next));
            }
        }

        private boolean isNext(String key) {
            return line.startsWith(key, next)
                    && next + key.length() < line.length()
                    && line.charAt(next + key.length()) == '=';
        }

        private int beginWord() {
            if (next >= line.length()) {
                throw new IllegalArgumentException("A word is missing.");
            }
            return next;
        }

        /** Skips the next word or field, and returns where it ends. */
        private int passWord() {
            int blank = line.indexOf(' ', next);
            int end = blank < 0 ? line.length() : blank;
            if (end == next || end == line.length() - 1) {
                throw new IllegalArgumentException("The line has an extra space.");
            }
            next = end + 1;
            return end;
        }

        private int passField(String key) {
            int from = next + key.length() + 1;
            int end = passWord();
            if (end == from) {
                throw new IllegalArgumentException("An empty field must be omitted. field=" + key);
            }
            return end;
        }

        private static String unescape(String text) {
            int percent = text.indexOf('%');
            if (percent < 0) {
                return text;
            }
            StringBuilder out = new StringBuilder(text.length());
            int from = 0;
            while (percent >= 0) {
                out.append(text, from, percent);
                boolean wide = text.startsWith("u", percent + 1);
                int digits = percent + (wide ? 2 : 1);
                from = digits + (wide ? 4 : 2);
                out.append(parseHex(text, digits, from));
                percent = text.indexOf('%', from);
            }
            return out.append(text, from, text.length()).toString();
        }

        private static char parseHex(String text, int from, int to) {
            int value = 0;
            for (int i = from; i < to; i++) {
                int digit = i < text.length() ? HEX.indexOf(text.charAt(i)) : -1;
                if (digit < 0) {
                    throw new IllegalArgumentException("An escape is incomplete. text=" + text);
                }
                value = value * 16 + digit;
            }
            return (char) value;
        }
    }
}

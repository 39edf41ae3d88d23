package io.locker.spi;

import static io.locker.statemachine.LockDocumentCodec.WAITER;
import static io.locker.statemachine.LockDocumentCodec.afterWaiterId;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A document with a queue that a client has seen, so that the client and the store can exchange only the changes.
 * Immutable; all offsets and lengths count bytes of UTF-8.
 *
 * <p>Claims leave a queue at its front and join it at its end, so the next document usually shares a long run of bytes
 * with this one. The client sends {@link #version} and {@link #anchor}. In place of its document, the store returns one
 * of these:
 *
 * <ul>
 *   <li>{@code =} if it has that version.
 *   <li>{@code +OFFSET LENGTH DIGEST REST} if its document contains the anchor. The run begins with the first line
 *       break before {@code "wait "} and ends with the anchor. The rest is the document without the run.
 *   <li>{@code *DOCUMENT} otherwise.
 * </ul>
 *
 * <p>Transferring only the front of the queue would be simpler, but would not work. A client must see at once that a
 * waiter further back has withdrawn. Tickets get their numbers in the document. And a holder that merges needs the
 * operations of all waiters.
 *
 * <p>Three costs still grow with the queue:
 *
 * <ul>
 *   <li>A client's first read transfers the whole queue. So does its next read after a claim has left the middle or the
 *       end.
 *   <li>A waiter that polls sends the ids of the sessions ahead of it, and receives the inbox.
 *   <li>Each swap rewrites the whole document.
 * </ul>
 */
public final class KnownDocument {
    private static final Pattern DELTA = Pattern.compile("\\+([0-9]{1,9}) ([0-9]{1,9}) ([0-9a-f]+) ");

    private final long revision;
    private final long writtenAt;
    private final String text;
    private final Function<byte[], String> digest;

    KnownDocument(LockRecord record, Function<byte[], String> digest) {
        revision = record.revision();
        writtenAt = record.writtenAt();
        text = Objects.requireNonNull(record.document());
        this.digest = digest;
    }

    /**
     * A new document, expressed as an edit of the known one. A store that has a different version refuses the swap.
     *
     * @param head the text before the run
     * @param offset the offset of the run in the known document
     * @param length the length of the run; positive
     * @param tail the text after the run
     */
    public record Splice(String head, int offset, int length, String tail) {}

    int length() {
        return text.length();
    }

    /**
     * Returns the version that identifies this document. The revision alone could repeat after the store has lost its
     * data.
     *
     * @return the revision, a space, and the time of the write
     */
    public String version() {
        return revision + " " + writtenAt;
    }

    /**
     * Returns the text by which the store finds the end of the known queue.
     *
     * @return the line of the last waiter, from the line break before it to the space after its id
     */
    public String anchor() {
        return text.substring(text.lastIndexOf(WAITER), anchorEnd());
    }

    private int anchorEnd() {
        return afterWaiterId(text, text.lastIndexOf(WAITER));
    }

    /**
     * Expresses the document of a swap as an edit of this one.
     *
     * @param swap the swap
     * @return the splice; null if the swap expects a different revision, or the first waiter of its document is not in
     *     this document
     */
    public @Nullable Splice spliceFor(Swap swap) {
        String next = swap.document();
        int first = next == null ? -1 : next.indexOf(WAITER);
        if (next == null || first < 0 || swap.expected() != revision) {
            return null;
        }
        int from = text.indexOf(next.substring(first, afterWaiterId(next, first)));
        if (from < 0) {
            return null;
        }
        int most = Math.min(text.length() - from, next.length() - first);
        int same = 0;
        while (same < most && text.charAt(from + same) == next.charAt(first + same)) {
            same++;
        }
        int end = next.lastIndexOf('\n', first + same - 1) + 1; // whole lines, so that no character is cut in two
        return new Splice(
                next.substring(0, first),
                bytes(text.substring(0, from)).length,
                bytes(next.substring(first, end)).length,
                next.substring(end));
    }

    /**
     * Reconstructs the store's record from its response.
     *
     * @param answer the record with one of the three forms in place of its document
     * @return the record; null if it must be read in full, as after a claim has left the middle of the queue
     */
    public @Nullable LockRecord restore(LockRecord answer) {
        String said = answer.document();
        if (said == null) {
            return answer;
        }
        String document;
        if (said.equals("=") && answer.revision() == revision && answer.writtenAt() == writtenAt) {
            document = text;
        } else {
            document = said.startsWith("*") ? said.substring(1) : withRun(said);
        }
        return document == null
                ? null
                : new LockRecord(
                        answer.revision(),
                        answer.writtenAt(),
                        document,
                        answer.inbox(),
                        answer.now(),
                        answer.pausedUntil());
    }

    private @Nullable String withRun(String said) {
        Matcher delta = DELTA.matcher(said);
        if (!delta.lookingAt()) {
            return null;
        }
        int offset = Integer.parseInt(delta.group(1));
        int length = Integer.parseInt(delta.group(2));
        byte[] rest = bytes(said.substring(delta.end()));
        byte[] known = bytes(text.substring(0, anchorEnd()));
        if (offset > rest.length || length > known.length) {
            return null;
        }
        byte[] run = Arrays.copyOfRange(known, known.length - length, known.length);
        if (!digest.apply(run).equals(delta.group(3))) {
            return null;
        }
        byte[] whole = Arrays.copyOf(rest, rest.length + length);
        System.arraycopy(run, 0, whole, offset, length);
        System.arraycopy(rest, offset, whole, offset + length, rest.length - offset);
        return new String(whole, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String part) {
        return part.getBytes(StandardCharsets.UTF_8);
    }
}

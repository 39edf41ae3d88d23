package io.locker.internal.store;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreSessions.WakeListener;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A wake-up from a channel that is also open to users without write access to the locks. Its record is therefore
 * trusted only if it is signed with a key that those users cannot read.
 *
 * <p>A plain message is the name of the lock. A signed one continues with a line break, the time of the swap and a
 * space, {@code REVISION LENGTH:DOCUMENT}, and {@code ID LENGTH:REQUEST} for each request in the inbox. Lengths count
 * bytes of UTF-8. It ends with a line break and the digest of the key, all text before that line break, and the key.
 *
 * <p>Only a session that has asked for records gets them. A message carries no record of over 4,000 bytes, and none
 * that a batch has written. Nor does it carry one if writes wait for replicas, because the message can precede their
 * confirmation.
 *
 * <p>Somebody who may not write Locker's data could still forge a notification: every user of a PostgreSQL database may
 * send {@code NOTIFY}, and Redis grants rights on channels separately from rights on keys.
 *
 * @param record the record that the swap left; null if the message has none with a valid signature
 */
public record WakeUpMessage(LockName name, @Nullable LockRecord record) {
    private static final Pattern TIME = Pattern.compile("([0-9]{1,18}) ");
    private static final Pattern PART = Pattern.compile("([0-9]{1,18}) ([0-9]{1,9}):");

    /**
     * Parses a message.
     *
     * @param key the key of the signature; null to ignore any record
     * @param digest the store's digest, in lower-case hexadecimal digits
     * @throws IllegalArgumentException if the message does not begin with the name of a lock
     */
    public static WakeUpMessage parse(String text, @Nullable String key, Function<byte[], String> digest) {
        int afterName = text.indexOf('\n');
        LockName name = new LockName(afterName < 0 ? text : text.substring(0, afterName));
        int end = text.lastIndexOf('\n');
        boolean signed = key != null
                && end > afterName
                && MessageDigest.isEqual(
                        bytes(digest.apply(bytes(key + text.substring(0, end) + key))), bytes(text.substring(end + 1)));
        return new WakeUpMessage(name, signed ? parseRecord(bytes(text.substring(afterName + 1, end))) : null);
    }

    private static @Nullable LockRecord parseRecord(byte[] body) {
        String oneCharacterPerByte = new String(body, StandardCharsets.ISO_8859_1);
        Matcher time = TIME.matcher(oneCharacterPerByte);
        if (!time.lookingAt()) {
            return null;
        }
        List<InboxEntry> parts = new ArrayList<>();
        Matcher part = PART.matcher(oneCharacterPerByte);
        for (int at = time.end(); at < body.length; ) {
            int length = part.region(at, body.length).lookingAt() ? Integer.parseInt(part.group(2)) : -1;
            if (length < 0 || length > body.length - part.end()) {
                return null;
            }
            parts.add(new InboxEntry(part.group(1), new String(body, part.end(), length, StandardCharsets.UTF_8)));
            at = part.end() + length;
        }
        long revision = parts.isEmpty() ? 0 : Long.parseLong(parts.getFirst().id());
        if (revision == 0 || revision >= 1L << 53) {
            return null;
        }
        String document = parts.remove(0).request();
        parts.sort(Comparator.comparingLong(entry -> Long.parseLong(entry.id())));
        long writtenAt = Long.parseLong(time.group(1));
        return new LockRecord(revision, writtenAt, document, parts, writtenAt);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public void deliverTo(WakeListener listener) {
        if (record == null) {
            listener.wake(name);
        } else {
            listener.wake(name, record, true);
        }
    }
}

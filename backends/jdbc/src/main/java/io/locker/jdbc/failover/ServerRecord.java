package io.locker.jdbc.failover;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a store's own data say about the server that wrote them last, and about the latest pause. A standby receives the
 * record with the other data, and so finds in it the facts of its predecessor.
 *
 * <p>The stored form is {@code server ID FAMILY waits|alone SINCE LENGTH}. A later release may append words.
 *
 * @param since when a client found that commits may be lost, in the server's microseconds; 0 for never
 * @param length how long grants pause from then on, in microseconds
 */
record ServerRecord(Server server, long since, long length) {
    private static final Pattern FORM =
            Pattern.compile("server (\\S+) (\\S+) (waits|alone) (\\d{1,18}) (\\d{1,18})\\b");

    /** Reads the stored form; empty if the store has no record yet. */
    static Optional<ServerRecord> decode(String text) {
        Matcher words = FORM.matcher(text);
        if (!words.lookingAt()) {
            return Optional.empty();
        }
        Server server =
                new Server(words.group(1), words.group(2), words.group(3).equals("waits"));
        return Optional.of(new ServerRecord(server, Long.parseLong(words.group(4)), Long.parseLong(words.group(5))));
    }

    String encode() {
        return "server " + server.id() + " " + server.family() + (server.waitsForStandbys() ? " waits " : " alone ")
                + since + " " + length;
    }

    /** Returns whether a text decodes to this record. The first call of a record's {@code equals} would be slow. */
    boolean isStoredAs(String text) {
        Optional<ServerRecord> stored = decode(text);
        return stored.isPresent() && stored.get().encode().equals(encode());
    }

    /** Returns the record for the present server, with a new pause of at least a lease if commits may be lost. */
    ServerRecord movedTo(Server present, long now, long lease) {
        return present.mayLackCommitsOf(server)
                ? new ServerRecord(present, now, Math.max(lease, since + length - now))
                : new ServerRecord(present, since, length);
    }

    /** Returns the record whose pause, if it has one, lasts for at least a lease. Its beginning stays. */
    ServerRecord covering(long lease) {
        return since == 0 ? this : new ServerRecord(server, since, Math.max(length, lease));
    }
}

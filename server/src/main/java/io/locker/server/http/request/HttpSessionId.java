package io.locker.server.http.request;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of an HTTP session. It contains the lease, so that every node knows the lease without a look-up.
 *
 * @param ofOneHold whether the session was opened for a single hold and ends with it, or was opened explicitly
 * @param leaseMillis how long the session lasts without a heartbeat
 * @param word the unique part
 */
public record HttpSessionId(boolean ofOneHold, long leaseMillis, String word) {
    private static final Pattern UNIQUE_PART = Pattern.compile("[A-Za-z0-9._~-]{1,64}");
    private static final Pattern FORM = Pattern.compile("(hold|client)\\.([1-9][0-9]{0,9})\\.([A-Za-z0-9._~-]{1,64})");

    /** Returns whether a string is valid as the unique part of an id. */
    public static boolean isWord(String text) {
        return UNIQUE_PART.matcher(text).matches();
    }

    public static HttpSessionId of(boolean ofOneHold, Duration lease, String word) {
        return new HttpSessionId(ofOneHold, lease.toMillis(), word);
    }

    /** Parses an id. */
    public static HttpSessionId parse(String id) {
        Matcher form = FORM.matcher(id);
        if (!form.matches()) {
            throw Problem.malformed("The session id was not issued by this server.")
                    .refused();
        }
        return new HttpSessionId(form.group(1).equals("hold"), Long.parseLong(form.group(2)), form.group(3));
    }

    public String id() {
        return (ofOneHold ? "hold." : "client.") + leaseMillis + '.' + word;
    }

    public long leaseMicros() {
        return leaseMillis * 1_000;
    }

    @Override
    public String toString() {
        return id();
    }
}

package io.locker.redis.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.Causes;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.transport.TlsTransport.NotTlsException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates errors of Redis and the network into messages that say what is known and what to do. */
public final class RedisErrors {

    /** What a refusal means for the request. */
    public enum Verdict {
        /** Nothing was changed, and a retry may soon succeed. */
        PASSING,
        /** Nothing was changed, and another server is now the primary. */
        ELSEWHERE,
        /** Nothing was changed, and an operator must intervene. */
        REFUSED,
        /** A script may have stopped half-way. */
        UNCLEAR,
        /** A script may have stopped half-way, and will do so again until an operator intervenes. */
        FORBIDDEN
    }

    /** The meaning of one error code, and the message for it. */
    private record Meaning(Verdict verdict, String sentence) {}

    private static final String TOO_MANY_CLIENTS = "ERR max number of clients";

    private static final Meaning ANYTHING_ELSE =
            new Meaning(Verdict.UNCLEAR, "Redis refused a request with an unexpected error.");

    private static final String LACKS_PERMISSION =
            "This Redis user lacks a permission that Locker needs; docs/backends/redis.md lists the required"
                    + " permissions.";

    private static final String LACKS_COMMAND =
            "This Redis server lacks a command or a script feature that Locker needs; docs/backends/redis.md lists the"
                    + " required commands.";

    private static final Map<String, Meaning> MEANINGS = meanings();

    /**
     * Finds the error code anywhere in a reply, because Redis 6 prefixes an error inside a script with its own text.
     */
    private static final Pattern ERROR_CODE =
            Pattern.compile("(?:^|[ :])-?(" + String.join("|", MEANINGS.keySet()) + ")(?: |$)");

    private RedisErrors() {}

    private static Map<String, Meaning> meanings() {
        Map<String, Meaning> meanings = new LinkedHashMap<>();
        passing(meanings, "LOADING", "Redis is still loading its data.");
        passing(meanings, "BUSY", "Redis is busy running a long script; use SCRIPT KILL to stop the script.");
        passing(meanings, "MASTERDOWN", "The Redis server is a replica that has lost its primary.");
        passing(meanings, "CLUSTERDOWN", "The Redis cluster is unavailable; check for nodes that are down.");
        passing(meanings, "TRYAGAIN", "The cluster is moving Locker's keys to another node.");
        passing(meanings, "ASK", "The cluster is moving Locker's keys to another node.");
        passing(
                meanings,
                "NOREPLICAS",
                "Redis refuses writes because too few replicas are in sync (min-replicas-to-write).");
        // The connection limit has no error code of its own.
        passing(meanings, TOO_MANY_CLIENTS, "Redis has no connection left for this client; raise maxclients.");
        elsewhere(meanings, "MOVED", "Locker's keys are on another cluster node, which could not be found.");
        elsewhere(meanings, "READONLY", "The Redis server is a replica, and no primary was found.");
        refused(
                meanings,
                "OOM",
                "Redis has reached maxmemory and refuses new locks; raise maxmemory or remove other keys.");
        refused(meanings, "MISCONF", "Redis cannot save its data and therefore refuses writes; check the Redis log.");
        refused(meanings, "NOAUTH", "Redis requires a password; add it to the address, as in redis://:PASSWORD@host.");
        refused(meanings, "WRONGPASS", "Authentication with Redis failed; check the user name and password.");
        refused(meanings, "ERR DB index", "Redis has no database with this number; correct the path in the address.");
        refused(
                meanings,
                "ERR AUTH <password> called without",
                "Redis has no password configured; remove the password from the address.");
        refused(meanings, "DENIED", "Redis refuses connections from other machines (protected-mode).");
        refused(
                meanings,
                "WRONGTYPE",
                "One of Locker's keys holds a value of an unexpected type; choose another prefix in the address.");
        rejectedScripts(meanings);
        return meanings;
    }

    /** The wording of an error inside a script depends on the version of Redis. */
    private static void rejectedScripts(Map<String, Meaning> meanings) {
        refused(meanings, "ERR unknown command", LACKS_COMMAND);
        refused(meanings, "ERR Error compiling script", LACKS_COMMAND);
        forbidden(meanings, "Unknown Redis command called", LACKS_COMMAND);
        forbidden(meanings, "Unknown command called", LACKS_COMMAND);
        forbidden(meanings, "command is not allowed from", LACKS_COMMAND);
        forbidden(meanings, "NOPERM", LACKS_PERMISSION);
        forbidden(meanings, "The user executing the script", LACKS_PERMISSION);
        forbidden(meanings, "ACL failure in script:", LACKS_PERMISSION);
        forbidden(
                meanings,
                "The revisions are used up,",
                "Locker's revision counter in Redis is exhausted or is not a number; choose another prefix in the"
                        + " address.");
    }

    private static void forbidden(Map<String, Meaning> meanings, String code, String sentence) {
        meanings.put(code, new Meaning(Verdict.FORBIDDEN, sentence));
    }

    private static void passing(Map<String, Meaning> meanings, String code, String sentence) {
        meanings.put(code, new Meaning(Verdict.PASSING, sentence));
    }

    private static void elsewhere(Map<String, Meaning> meanings, String code, String sentence) {
        meanings.put(code, new Meaning(Verdict.ELSEWHERE, sentence));
    }

    private static void refused(Map<String, Meaning> meanings, String code, String sentence) {
        meanings.put(code, new Meaning(Verdict.REFUSED, sentence));
    }

    private static Meaning meaning(String said) {
        Matcher code = ERROR_CODE.matcher(said);
        return code.find() ? MEANINGS.getOrDefault(code.group(1), ANYTHING_ELSE) : ANYTHING_ELSE;
    }

    public static Verdict verdict(RedisErrorReplyException refusal) {
        // An error from inside a script names the script's line. Any other denial comes before the command starts.
        return refusal.is("NOPERM") && !refusal.said().contains("user_script")
                ? Verdict.REFUSED
                : meaning(refusal.said()).verdict;
    }

    /** Returns whether a connection with other credentials might be served. */
    public static boolean isDenial(RedisErrorReplyException refusal) {
        return refusal.is("NOAUTH")
                || refusal.is("WRONGPASS")
                || meaning(refusal.said()).sentence.equals(LACKS_PERMISSION);
    }

    /** Throws if a failure is a programming error, which must not be retried as an outage. */
    static void rethrowBug(Throwable failure) {
        Throwable root = Causes.root(failure);
        if (root instanceof NullPointerException
                || root instanceof ClassCastException
                || root instanceof IndexOutOfBoundsException
                || root instanceof LinkageError) {
            throw new IllegalStateException(
                    "The Redis client failed with an unexpected error. detail=" + root, failure);
        }
    }

    private static boolean mayPass(RedisErrorReplyException refusal) {
        return switch (verdict(refusal)) {
            case PASSING, ELSEWHERE -> true;
            case REFUSED, FORBIDDEN, UNCLEAR -> false;
        };
    }

    /** Returns the message for an error reply: a sentence, followed by fields. */
    public static String message(RedisErrorReplyException refusal, Object address) {
        String said = String.valueOf(refusal.getMessage());
        return meaning(said).sentence + " address=" + address + " detail=" + said;
    }

    /** Returns the server's error reply, if that caused the failure. */
    static @Nullable RedisErrorReplyException refusal(Throwable failure) {
        return Causes.root(failure) instanceof RedisErrorReplyException refusal ? refusal : null;
    }

    public static BackendUnavailableException refused(RedisErrorReplyException refusal, Object address) {
        if (refusal.is("NOAUTH") || refusal.is("WRONGPASS") || refusal.said().startsWith("ERR AUTH ")) {
            return BackendUnavailableException.refusedLogin(message(refusal, address), refusal);
        }
        return mayPass(refusal)
                ? new BackendUnavailableException(message(refusal, address), refusal)
                : BackendUnavailableException.lasting(message(refusal, address), refusal);
    }

    /**
     * Returns the exception for a failed connect, with a hint if only one side seems to use TLS.
     *
     * @param tls whether this client uses TLS
     * @param wasSilent whether the server accepted the connection and sent nothing
     */
    static BackendUnavailableException notConnected(Throwable why, Object address, boolean tls, boolean wasSilent) {
        Throwable root = Causes.root(why);
        if (root instanceof NotTlsException) {
            return unreachable(
                    "Redis cannot be reached: the server responded without TLS; try redis:// or the server's TLS port.",
                    why,
                    address);
        }
        if (wasSilent && tls) {
            return unreachable(
                    "Redis cannot be reached: the TLS handshake did not finish in time. If the server does not use"
                            + " TLS, try redis://.",
                    why,
                    address);
        }
        if (wasSilent && !(root instanceof TimeoutException)) {
            return unreachable(
                    "Redis cannot be reached: the server accepted the connection but closed it without a response; if"
                            + " the server requires TLS, try rediss://.",
                    why,
                    address);
        }
        return unreachable(why, address);
    }

    /** The failure may pass, because a server that stops at that moment looks the same. */
    static BackendUnavailableException closedAfterLogin(Throwable why, Object address) {
        return unreachable(
                "Redis cannot be reached: the server answered one command and closed the connection at the next; if it"
                        + " is a proxy such as twemproxy, which lacks commands that Locker needs, name Redis itself.",
                why,
                address);
    }

    public static BackendUnavailableException unreachable(Throwable why, Object address) {
        return unreachable("Redis cannot be reached.", why, address);
    }

    private static BackendUnavailableException unreachable(String sentence, Throwable why, Object address) {
        Throwable root = Causes.root(why);
        return new BackendUnavailableException(
                sentence + " address=" + address + " detail=" + root.getClass().getSimpleName() + ": "
                        + root.getMessage(),
                why);
    }
}

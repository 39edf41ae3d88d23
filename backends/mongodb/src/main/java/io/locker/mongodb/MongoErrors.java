package io.locker.mongodb;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoException;
import com.mongodb.MongoIncompatibleDriverException;
import com.mongodb.MongoNamespace;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoNotPrimaryException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoSocketOpenException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.connection.ServerDescription;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.versioned.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Translates the driver's failures. The outcome of a write is unknown unless the failure proves that it changed
 * nothing.
 *
 * @param source the origin of the client, which knows more about a refused login or a missing server
 */
record MongoErrors(MongoNamespace namespace, List<ServerDescription> servers, MongoClientSource source) {
    static final int NAMESPACE_NOT_FOUND = 26;
    static final int DUPLICATE_KEY = 11_000;

    private static final int DATABASE_DIFFERS_IN_CASE = 13_297;

    /** Unauthorized, AuthenticationFailed, and the code with which Atlas reports both. */
    private static final Set<Integer> DENIED = Set.of(13, 18, 8_000);

    /**
     * BadValue, FailedToParse, IllegalOperation, InvalidNamespace, DocumentValidationFailure and
     * CommandNotSupportedOnView.
     */
    private static final Set<Integer> REJECTED = Set.of(2, 9, 20, 73, 121, 166);

    /** CommandNotSupported, as from Azure Cosmos DB, and the code with which Amazon DocumentDB says the same. */
    private static final Set<Integer> UNSUPPORTED = Set.of(115, 303);

    /** The code with which Azure Cosmos DB throttles a request. */
    static final int THROTTLED = 16_500;

    /** The label of each error with which MongoDB sheds load, such as the code 462 of its rate limiter. */
    private static final String OVERLOADED = "SystemOverloadedError";

    private static final Pattern RETRY_AFTER = Pattern.compile("RetryAfterMs=([0-9]{1,9})");

    /** Returns whether a failure lasts until somebody corrects its cause. */
    static boolean isRefusal(LockException failure) {
        return failure instanceof NotPermittedException
                || (failure instanceof BackendUnavailableException unavailable && !unavailable.mayPass());
    }

    /** Returns the code of the server's error behind a failure; 0 if there is none. */
    static int code(@Nullable Throwable failure) {
        if (failure instanceof MongoCommandException error) {
            return error.getErrorCode();
        }
        return failure == null ? 0 : code(failure.getCause());
    }

    /** Returns whether a command may succeed on another connection. A closed client reports an illegal state. */
    static boolean needsNewConnection(RuntimeException failure) {
        return lostServer(failure)
                || failure instanceof IllegalStateException
                || failure instanceof MongoSecurityException;
    }

    static boolean lostServer(RuntimeException failure) {
        return failure instanceof MongoSocketException
                || failure instanceof MongoConnectionPoolClearedException
                || failure instanceof MongoNotPrimaryException
                || failure instanceof MongoNodeIsRecoveringException;
    }

    /**
     * Returns whether an overloaded server has refused a whole command before running it. By the drivers' specification
     * "Client Backpressure", that takes two labels. Neither the code nor the first label promises it, because an
     * overload can also end a command that has begun.
     */
    static boolean wasNotAdmitted(Throwable failure) {
        return hasLabel(failure, OVERLOADED)
                && (hasLabel(failure, "RetryableError") || hasLabel(failure, "NoWritesPerformed"));
    }

    private static boolean hasLabel(Throwable failure, String label) {
        return failure instanceof MongoException error && error.hasErrorLabel(label);
    }

    /** Returns whether a write has certainly failed before it changed a document. */
    private static boolean changedNothing(Throwable failure) {
        return Set.of(THROTTLED, NAMESPACE_NOT_FOUND, DUPLICATE_KEY).contains(code(failure))
                || wasNotAdmitted(failure)
                || failure instanceof MongoSocketOpenException
                || failure instanceof MongoSecurityException
                || failure instanceof MongoConnectionPoolClearedException
                || (failure instanceof MongoNotPrimaryException error
                        && !error.getResponse().containsKey("writeConcernError"));
    }

    /** Translates the failure of an attempt, and has it repeated if the server has throttled it. */
    LockException translate(RuntimeException failure, Attempt attempt) {
        if (failure instanceof MongoTimeoutException) {
            LockException silence = noResponse(failure);
            return attempt.isSent()
                    ? new OutcomeUnknownException(String.valueOf(silence.getMessage()), silence.getCause())
                    : silence;
        }
        if (code(failure) != THROTTLED && !hasLabel(failure, OVERLOADED)) {
            return translate(failure);
        }
        Matcher pause = RETRY_AFTER.matcher(String.valueOf(failure.getMessage()));
        if (pause.find()) {
            attempt.pause(Duration.ofMillis(Long.parseLong(pause.group(1))));
        }
        return attempt.retry(translate(failure));
    }

    /** Translates the error of one statement, which has the same fields as that of a command. */
    LockException translate(BsonDocument writeError, Attempt attempt) {
        ServerAddress server =
                servers.isEmpty() ? new ServerAddress() : servers.getFirst().getAddress();
        return translate(new MongoCommandException(writeError, server), attempt);
    }

    LockException translate(RuntimeException failure) {
        if (failure instanceof LockException translated) {
            return translated;
        }
        int code = code(failure);
        String fields = " collection=" + namespace + (code == 0 ? "" : " code=" + code) + " detail=" + detail(failure);
        if (failure instanceof MongoSecurityException && (DENIED.contains(code) || failure.getCause() == null)) {
            String message = "MongoDB refused the login; check the user, the password and authSource." + fields
                    + source.loginHint();
            return BackendUnavailableException.lasting(message, NotPermittedException.refusedLogin(message, failure));
        }
        if (DENIED.contains(code)) {
            String message =
                    "MongoDB denied a command; log in as a user with the privileges find, insert, update, remove,"
                            + " listIndexes and changeStream on the collection." + fields;
            return String.valueOf(failure.getMessage()).contains("requires authentication")
                    ? NotPermittedException.refusedLogin(message, failure)
                    : new NotPermittedException(message, failure);
        }
        if (code == DATABASE_DIFFERS_IN_CASE) {
            return BackendUnavailableException.lasting(
                    "MongoDB has a database whose name differs only in case; use that spelling." + fields, failure);
        }
        if (UNSUPPORTED.contains(code)) {
            return BackendUnavailableException.lasting(
                    "The server lacks a feature that Locker needs; use MongoDB itself instead of an imitation such as"
                            + " DocumentDB or Cosmos DB." + fields,
                    failure);
        }
        if (REJECTED.contains(code) || failure instanceof MongoIncompatibleDriverException) {
            return BackendUnavailableException.lasting(
                    "MongoDB cannot run Locker's commands; check its version and the collection." + fields, failure);
        }
        if (!changedNothing(failure)) {
            return new OutcomeUnknownException("MongoDB did not confirm a request." + fields, failure);
        }
        return new BackendUnavailableException(
                failure instanceof MongoNotPrimaryException
                        ? "The server is not the primary; name several members or replicaSet in the address." + fields
                        : "A request to MongoDB failed." + fields,
                failure);
    }

    /** Leaves out the command that a denial quotes, because it includes the values of locks. */
    private static @Nullable String detail(Throwable failure) {
        return failure instanceof MongoCommandException error
                ? error.getErrorMessage().replaceFirst("(?s)(?<=execute command )\\{ (\\w+).*", "$1")
                : failure.getMessage();
    }

    /** Returns the failure of a command that has timed out. Only the driver's monitors know why a server is missing. */
    LockException noResponse(@Nullable Throwable timeout) {
        String fields = " collection=" + namespace + " servers="
                + servers.stream()
                        .map(server -> server.getAddress() + " " + server.getType())
                        .toList();
        Optional<String> mismatch = source.replicaSetMismatch(servers);
        if (mismatch.isPresent()) {
            return BackendUnavailableException.lasting(
                    "The servers are not in the replica set that the address names; correct or remove replicaSet."
                            + mismatch.get() + fields,
                    timeout);
        }
        Throwable reason = servers.stream().anyMatch(ServerDescription::isOk)
                ? null
                : servers.stream()
                        .map(ServerDescription::getException)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        if (reason == null) {
            return new BackendUnavailableException(
                    "No primary of MongoDB responded in time; check that a majority of an initiated replica set runs."
                            + fields,
                    timeout);
        }
        return new BackendUnavailableException(
                "MongoDB cannot be reached; check the hosts, and whether the server expects TLS." + fields + " detail="
                        + Objects.requireNonNullElse(reason.getCause(), reason).getMessage(),
                reason);
    }
}

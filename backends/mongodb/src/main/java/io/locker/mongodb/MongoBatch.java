package io.locker.mongodb;

import io.locker.api.LockException;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * Several writes as one {@code update}, and what its response says about each. The statements are:
 *
 * <ol>
 *   <li>the placeholder of each creation,
 *   <li>one check of the floor, against the lowest of their revisions,
 *   <li>the value of each creation,
 *   <li>the replacements.
 * </ol>
 *
 * <p>With a creation, the command is ordered: the server stops at the first statement that fails. The replacements come
 * last, so that a refused one skips no creation.
 *
 * <p>MongoDB runs the statements of an ordered {@code update} one after another, and waits for the journal only once.
 * So all three steps of a creation fit into one command. A transaction would need more round trips, and a replica set.
 *
 * <p>If somebody's open transaction has changed one of the documents, it blocks the whole shared command.
 * {@code maxTimeMS} would end the command, but would not say which of its statements have run. So each caller instead
 * finds out what became of its own write, with a separate request. The client also ends the blocked command with
 * {@code killSessions}, to free its connection. Opening spare connections instead could exhaust the application's pool.
 */
final class MongoBatch {
    /** A write with its place among the caller's writes. The placeholder's version is empty for a replacement. */
    private record Member(int position, Write write, String placeholderVersion, String version) {}

    private final List<Member> creations = new ArrayList<>();
    private final List<Member> replacements = new ArrayList<>();

    MongoBatch(List<Write> writes) {
        for (int position = 0; position < writes.size(); position++) {
            Write write = writes.get(position);
            if (write.isCreation()) {
                creations.add(new Member(position, write, newVersion(), newVersion()));
            } else {
                replacements.add(new Member(position, write, "", newVersion()));
            }
        }
    }

    private static String newVersion() {
        return UUID.randomUUID().toString();
    }

    boolean isOrdered() {
        return !creations.isEmpty();
    }

    BsonArray statements() {
        BsonArray statements = new BsonArray();
        long lowestRevision = Long.MAX_VALUE;
        for (Member each : creations) {
            String placeholder = Objects.requireNonNull(each.write.placeholder());
            statements.add(
                    MongoStatements.insertIfAbsent(each.write.put().key(), placeholder, each.placeholderVersion));
            lowestRevision = Math.min(lowestRevision, each.write.revision());
        }
        if (isOrdered()) {
            statements.add(MongoStatements.requireFloorBelow(lowestRevision));
        }
        for (Member each : creations) {
            statements.add(MongoStatements.replaceIfUnchanged(each.write.put(), each.placeholderVersion, each.version));
        }
        for (Member each : replacements) {
            statements.add(MongoStatements.replaceOrFail(each.write.put(), each.version));
        }
        return statements;
    }

    private int indexOfValue(int creation) {
        return creations.size() + 1 + creation;
    }

    private int indexOfReplacement(int replacement) {
        return (isOrdered() ? 2 * creations.size() + 1 : 0) + replacement;
    }

    /** Returns the results in the order of the writes. Each error that is not the refusal of a write is translated. */
    List<Result> results(BsonDocument response, Function<BsonDocument, LockException> translator) {
        Report report = Report.of(response, isOrdered(), translator);
        Result[] results = new Result[creations.size() + replacements.size()];
        // Each placeholder that ran, and each replacement that succeeded, counts as a match. The rest are values.
        int valuesWritten = report.matches - Math.min(creations.size(), report.stoppedAt);
        for (int i = 0; i < replacements.size(); i++) {
            Result result = resultOfReplacement(i, report);
            results[replacements.get(i).position] = result;
            boolean matched = result.outcome() == Outcome.WRITTEN || report.inserted.contains(indexOfReplacement(i));
            valuesWritten -= matched ? 1 : 0;
        }
        Outcome ofValues = outcomeOfValues(valuesWritten, report);
        for (int i = 0; i < creations.size(); i++) {
            results[creations.get(i).position] = resultOfCreation(i, ofValues, report);
        }
        return List.of(results);
    }

    private Result resultOfReplacement(int replacement, Report report) {
        int index = indexOfReplacement(replacement);
        if (report.refused.contains(index)) {
            return Result.of(Outcome.REFUSED);
        }
        if (report.isThrottled(index)) {
            return Result.of(Outcome.SKIPPED);
        }
        // Only an imitation of MongoDB inserts a replacement, which has then not met its condition.
        if (report.failures.containsKey(index) || report.inserted.contains(index)) {
            return report.unknown(index);
        }
        return index > report.stoppedAt
                ? Result.of(Outcome.SKIPPED)
                : new Result(Outcome.WRITTEN, replacements.get(replacement).version);
    }

    /**
     * Returns the outcome of all values that ran on their own placeholder. If another client has changed some of these
     * while the command ran, the sum does not tell which.
     */
    private Outcome outcomeOfValues(int written, Report report) {
        int attempted = 0;
        for (int creation : report.inserted) {
            attempted += creation < creations.size() && indexOfValue(creation) < report.stoppedAt ? 1 : 0;
        }
        if (written == attempted) {
            return Outcome.WRITTEN;
        }
        return written == 0 ? Outcome.REFUSED : Outcome.UNKNOWN;
    }

    private Result resultOfCreation(int creation, Outcome ofValues, Report report) {
        Member member = creations.get(creation);
        if (!report.inserted.contains(creation)) {
            return Result.of(creation < report.stoppedAt ? Outcome.REFUSED : Outcome.SKIPPED);
        }
        if (indexOfValue(creation) > report.stoppedAt || report.isThrottled(indexOfValue(creation))) {
            return new Result(Outcome.PLACEHOLDER, member.placeholderVersion);
        }
        if (indexOfValue(creation) == report.stoppedAt) {
            return report.unknown(report.stoppedAt);
        }
        return ofValues == Outcome.WRITTEN ? new Result(ofValues, member.version) : Result.of(ofValues);
    }

    /**
     * What the server has reported.
     *
     * @param matches the number of statements that matched or inserted a document
     * @param inserted the indexes of the statements that inserted one
     * @param refused the indexes of the statements that failed because their condition was not met
     * @param failures the other errors, by the index of their statement
     * @param stoppedAt the index of the statement whose error ended the command; the greatest integer if none did
     */
    private record Report(
            int matches,
            Set<Integer> inserted,
            Set<Integer> refused,
            Map<Integer, LockException> failures,
            int stoppedAt) {
        static Report of(BsonDocument response, boolean ordered, Function<BsonDocument, LockException> translator) {
            Set<Integer> inserted = new HashSet<>();
            for (BsonValue insertion : response.getArray("upserted", new BsonArray())) {
                inserted.add(number(insertion, "index"));
            }
            Set<Integer> refused = new HashSet<>();
            Map<Integer, LockException> failures = new HashMap<>();
            int firstError = Integer.MAX_VALUE;
            for (BsonValue error : response.getArray("writeErrors", new BsonArray())) {
                int index = number(error, "index");
                if (number(error, "code") == MongoStatements.IMMUTABLE_FIELD) {
                    refused.add(index);
                } else {
                    failures.put(index, translator.apply(error.asDocument()));
                }
                firstError = Math.min(firstError, index);
            }
            return new Report(
                    number(response, "n"), inserted, refused, failures, ordered ? firstError : Integer.MAX_VALUE);
        }

        boolean isThrottled(int index) {
            return MongoErrors.code(failures.get(index)) == MongoErrors.THROTTLED;
        }

        Result unknown(int index) {
            return new Result(Outcome.UNKNOWN, "", failures.get(index));
        }

        private static int number(BsonValue document, String field) {
            return document.asDocument().getNumber(field).intValue();
        }
    }
}

package io.locker.mongodb;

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
 */
final class MongoBatch {
    /**
     * A write with its place among the caller's writes.
     *
     * @param placeholderVersion empty for a replacement
     */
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

    /** Returns the results in the order of the writes. */
    List<Result> results(BsonDocument response) {
        Report report = Report.of(response, isOrdered());
        Result[] results = new Result[creations.size() + replacements.size()];
        // Each placeholder that ran, and each replacement that succeeded, counts as a match. The rest are values.
        int valuesWritten = report.matches - Math.min(creations.size(), report.stoppedAt);
        for (int i = 0; i < replacements.size(); i++) {
            Result result = resultOfReplacement(i, report);
            results[replacements.get(i).position] = result;
            valuesWritten -= result.outcome() == Outcome.WRITTEN ? 1 : 0;
        }
        Outcome ofValues = outcomeOfValues(valuesWritten, report);
        for (int i = 0; i < creations.size(); i++) {
            results[creations.get(i).position] = resultOfCreation(i, ofValues, report);
        }
        return List.of(results);
    }

    private Result resultOfReplacement(int replacement, Report report) {
        int index = indexOfReplacement(replacement);
        Integer error = report.errors.get(index);
        if (error != null) {
            return Result.of(error == MongoStatements.IMMUTABLE_FIELD ? Outcome.REFUSED : Outcome.UNKNOWN);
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
            attempted += indexOfValue(creation) < report.stoppedAt ? 1 : 0;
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
        if (indexOfValue(creation) > report.stoppedAt) {
            return new Result(Outcome.PLACEHOLDER, member.placeholderVersion);
        }
        Outcome outcome = indexOfValue(creation) == report.stoppedAt ? Outcome.UNKNOWN : ofValues;
        return outcome == Outcome.WRITTEN ? new Result(outcome, member.version) : Result.of(outcome);
    }

    /**
     * What the server has reported.
     *
     * @param matches the number of statements that matched or inserted a document
     * @param inserted the indexes of the statements that inserted one
     * @param errors the codes of the errors, by the index of their statement
     * @param stoppedAt the index of the statement whose error ended the command; the greatest integer if none did
     */
    private record Report(int matches, Set<Integer> inserted, Map<Integer, Integer> errors, int stoppedAt) {
        static Report of(BsonDocument response, boolean ordered) {
            Set<Integer> inserted = new HashSet<>();
            for (BsonValue insertion : response.getArray("upserted", new BsonArray())) {
                inserted.add(number(insertion, "index"));
            }
            Map<Integer, Integer> errors = new HashMap<>();
            int firstError = Integer.MAX_VALUE;
            for (BsonValue error : response.getArray("writeErrors", new BsonArray())) {
                errors.put(number(error, "index"), number(error, "code"));
                firstError = Math.min(firstError, number(error, "index"));
            }
            return new Report(number(response, "n"), inserted, errors, ordered ? firstError : Integer.MAX_VALUE);
        }

        private static int number(BsonValue document, String field) {
            return document.asDocument().getNumber(field).intValue();
        }
    }
}

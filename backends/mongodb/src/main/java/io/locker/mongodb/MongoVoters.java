package io.locker.mongodb;

import io.locker.internal.hosts.Voters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonValue;

/**
 * Finds the voters of a replica set that cannot confirm a write, from the configuration in the response to
 * {@code replSetGetConfig} and the primary's response to {@code replSetGetStatus}.
 */
record MongoVoters(BsonDocument config, BsonDocument status) {
    /** An idle primary writes every ten seconds, so a sound secondary can seem that far behind. */
    private static final long MAX_LAG_SECONDS = 30;

    /** Counts the voters of a set whose members all run. Only the status shows that a new member does not vote yet. */
    Voters count(int addressed) {
        List<BsonDocument> voters =
                members(config).filter(member -> number(member, "votes", 1) > 0).toList();
        List<String> notConfirming = voters.stream()
                .flatMap(voter -> obstacle(voter).map(reason -> text(voter, "host") + " " + reason).stream())
                .toList();
        return new Voters(number(status, "votingMembersCount", voters.size()), List.of(), notConfirming, addressed);
    }

    private Optional<String> obstacle(BsonDocument voter) {
        if (voter.getBoolean("arbiterOnly", BsonBoolean.FALSE).getValue()) {
            return Optional.of("is an arbiter");
        }
        // Before MongoDB 5.0, the setting has the second name.
        int delay = number(voter, "secondaryDelaySecs", number(voter, "slaveDelay", 0));
        if (delay > 0) {
            return Optional.of("is delayed by " + delay + "s");
        }
        long latest = members(status).mapToLong(MongoVoters::lastWrite).max().orElse(0);
        return members(status)
                .filter(member -> text(member, "name").equals(text(voter, "host")))
                .map(member -> (latest - lastWrite(member)) / 1_000)
                .filter(lag -> lag > MAX_LAG_SECONDS)
                .map(lag -> "lags by " + lag + "s")
                .findFirst();
    }

    /** Returns the time of the last journaled write in milliseconds, or else that of the last applied one. */
    private static long lastWrite(BsonDocument member) {
        return Stream.of("optimeDurableDate", "optimeDate")
                .mapToLong(name -> member.getDateTime(name, new BsonDateTime(0)).getValue())
                .filter(millis -> millis > 0)
                .findFirst()
                .orElse(0);
    }

    private static Stream<BsonDocument> members(BsonDocument document) {
        return document.getArray("members", new BsonArray()).stream().map(BsonValue::asDocument);
    }

    private static String text(BsonDocument document, String name) {
        return document.getString(name).getValue();
    }

    private static int number(BsonDocument document, String name, int absent) {
        return document.getNumber(name, new BsonInt32(absent)).intValue();
    }
}

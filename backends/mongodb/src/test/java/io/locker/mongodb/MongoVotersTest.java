package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.hosts.Voters;
import org.bson.BsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which members of a replica set count. */
final class MongoVotersTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hidden: true                       | 12   | 3 | ''",
                "hidden: true                       | 31   | 3 | c lags by 31s",
                "secondaryDelaySecs: 3600           | 0    | 3 | c is delayed by 3600s",
                "slaveDelay: 60                     | 0    | 3 | c is delayed by 60s",
                "arbiterOnly: true                  | 0    | 3 | c is an arbiter",
                "secondaryDelaySecs: 3600, votes: 0 | 3600 | 2 | ''"
            })
    void onlyAVoterThatStoresEachWriteAtOnceConfirms(String settings, long lag, int count, String notConfirming) {
        BsonDocument config =
                BsonDocument.parse("{members: [{host: 'a'}, {host: 'b'}, {host: 'c', " + settings + "}]}");
        BsonDocument status = BsonDocument.parse("""
                {members: [{name: 'a', optimeDate: {$date: 9000000}}, {name: 'b', optimeDate: {$date: 9000000}},
                           {name: 'c', optimeDate: {$date: 9000000}, optimeDurableDate: {$date: %s}}]}
                """.formatted(9_000_000 - lag * 1_000));

        Voters voters = new MongoVoters(config, status).count(3);

        assertThat(voters.count()).isEqualTo(count);
        assertThat(String.join(",", voters.notConfirming())).isEqualTo(notConfirming);
    }
}

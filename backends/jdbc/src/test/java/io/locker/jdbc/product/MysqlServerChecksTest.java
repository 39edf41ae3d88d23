package io.locker.jdbc.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks of a group's primary, for a user who may list its replicas but not its members. No server is real. */
final class MysqlServerChecksTest {
    private static List<Result> examineReplication(List<List<String>> replicas) {
        ServerQueries queries = query -> {
            if (query.contains("replication_group_members")) {
                throw new BackendUnavailableException("SELECT command denied", null);
            }
            if (query.startsWith("show global variables")) {
                return List.of(List.of("group_replication_group_name", "group"));
            }
            return query.equals("show replicas") ? replicas : List.of();
        };
        Checkup checkup = new Checkup(Clock.systemUTC());
        new MysqlServerChecks(queries, "", checkup).examine("locker", true);
        return checkup.results().stream()
                .filter(result -> result.check() == Check.REPLICATION)
                .toList();
    }

    @Test
    void anAsynchronousReplicaOfAGroupIsAFinding() {
        assertThat(examineReplication(List.of(List.of("4", "", "3306", "1", "uuid"))))
                .extracting(Result::status)
                .containsExactly(Status.FINDING);
    }

    @Test
    void hiddenMembersAreNotTakenForAnEmptyGroup() {
        assertThat(examineReplication(List.of()))
                .singleElement()
                .extracting(Result::detail)
                .asString()
                .contains("does not list its group", "lease of 60 s");
    }
}

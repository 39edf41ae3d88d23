package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A table that meets the tokens of more than one store. */
abstract class JdbcOtherStoreTests extends JdbcSnapshotTests {
    private static final FencingToken HUGE = new FencingToken(Long.MAX_VALUE);
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(1));

    private final String address = "memory:" + UUID.randomUUID();

    @AutoClose
    private final Locker locker = Locker.open(address, PATIENT);

    @AutoClose
    private final Locker rival = Locker.open(address, PATIENT);

    JdbcOtherStoreTests(TestDatabase kind) {
        super(kind);
    }

    @Test
    void aValidHoldIsToldOfAnotherStoresTokenAndOfAResetThatHelps() throws Exception {
        write("forgotten", HUGE);
        cleanUpEverything();
        write("known", HUGE);

        try (Hold hold = locker.lock("a").acquire()) {
            String reset = "update locker_guard set token = 0";
            for (int tries = 0; tries < 2; tries++) {
                assertThatThrownBy(() -> check("known", hold))
                        .isInstanceOf(StaleTokenException.class)
                        .hasMessageContainingAll("never issued", "table=locker_guard", reset, "resource=known");
            }
            TestDatabase.execute(connections, reset);
            check("known", hold);
            check("forgotten", hold);
        }
    }

    @Test
    void aLiveLeaderIsAdmittedAfterTheFloorHasPassedItsToken() throws Exception {
        try (Hold leader = locker.lock("leader").acquire();
                MultiHold several = locker.all("a", "b", "c", "d").acquire()) {
            check("leader", leader);
            try (Hold later = locker.lock("order").acquire()) {
                check("order", later);
            }
            assertThat(cleanUpEverything()).isEqualTo(2);
            assertThatThrownBy(() -> write("leader", leader.token())).isInstanceOf(StaleTokenException.class);

            for (String resource : List.of("leader", "leader", "first work")) {
                check(resource, leader);
            }
            try (Connection connection = begin()) {
                guard.check(connection, several);
                connection.commit();
            }

            try (Hold successor = breakAndTake("leader")) {
                check("leader", successor);
            }
            assertThatThrownBy(() -> check("leader", leader)).isInstanceOf(StaleTokenException.class);
        }
    }

    @Test
    void theFloorRefusesAHoldWhoseSuccessorsRowWasRemoved() throws Exception {
        try (MultiHold several = locker.all("a", "b", "c", "d").acquire();
                Hold successor = breakAndTake("c")) {
            check("c", successor);
            assertThat(cleanUpEverything()).isOne();

            assertThatThrownBy(() -> check("c", several.holds().get(2))).isInstanceOf(StaleTokenException.class);
            try (Connection connection = begin()) {
                assertThatThrownBy(() -> guard.check(connection, several)).isInstanceOf(StaleTokenException.class);
            }
        }
    }

    private Hold breakAndTake(String name) throws Exception {
        rival.lock(name).breakHolds("test");
        return rival.lock(name).acquire();
    }

    @Test
    void twoLocksForOneResourceAreNamedBeforeTheReset() throws Exception {
        try (Hold one = locker.lock("a").acquire();
                Hold other = locker.lock("b").acquire()) {
            boolean isLess = one.token().compareTo(other.token()) < 0;
            check("shared", isLess ? other : one);

            assertThatThrownBy(() -> check("shared", isLess ? one : other))
                    .isInstanceOf(StaleTokenException.class)
                    .message()
                    .containsSubsequence("another lock guards the same resource", "another backend", "reset");
        }
    }

    @Test
    void aGuardedDataSourceNamesAnotherStoresTokenToo() throws Exception {
        write("a", HUGE);

        try (Hold hold = locker.lock("a").acquire();
                Connection connection = guard.guard(connections, "a", hold).getConnection()) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> set(connection, 1)).hasMessageContaining("never issued");
        }
    }

    /** The client may not know yet that its lock was broken, so only the backend can tell. */
    @Test
    void aHolderThatHasHadASuccessorIsNotAdvisedToReset() throws Exception {
        try (Hold broken = locker.lock("a").acquire()) {
            rival.lock("a").breakHolds("test");
            try (Hold later = rival.lock("a").acquire()) {
                check("a", later);
                admit(later);
            }

            assertThatThrownBy(() -> check("a", broken)).hasMessageStartingWith("A later holder");
            assertThatThrownBy(() -> admit(broken))
                    .hasMessageStartingWith("A later holder")
                    .hasMessageContaining("resource=a ");
        }
    }

    @Test
    void aCheckByHandAndAnAnnotationRefuseEachOthersStaleHolds() throws Exception {
        Hold first = locker.lock("a").acquire();
        first.close();
        Hold second = locker.lock("a").acquire();
        admit(second);
        second.close();
        assertThatThrownBy(() -> check("a", first)).isInstanceOf(StaleTokenException.class);

        try (Hold third = locker.lock("a").acquire();
                Connection connection = connections.getConnection()) {
            check("a", third);
            assertThatThrownBy(() -> admit(second)).isInstanceOf(StaleTokenException.class);
            assertThat(guard.seen(connection, "a")).contains(third.token());
        }
    }

    @Test
    void aCheckByHandAloneLeavesOneRow() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            check("a", hold);
        }

        assertThat(cleanUpEverything()).isOne();
    }

    @Test
    void locksInMemoryReadNeitherTheTokensNorTheFloorOfAnotherStore() throws Exception {
        write("forgotten", HUGE);
        cleanUpEverything();
        write("a", HUGE);

        for (String name : List.of("a", "forgotten", "x".repeat(255))) {
            try (Hold hold = locker.lock(name).acquire()) {
                admit(hold);
            }
        }

        try (Connection connection = connections.getConnection()) {
            assertThat(guard.seen(connection, "a")).contains(HUGE);
        }
    }

    @Test
    void locksInMemoryLeaveNeitherATokenNorAFloorForAnotherStore() throws Exception {
        try (Locker log = Locker.open("memory-log:", PATIENT)) {
            for (Locker each : List.of(log, locker)) {
                try (Hold hold = each.lock("a").acquire()) {
                    admit(hold);
                }
            }
        }

        write("a", FIVE);
        assertThat(cleanUpEverything()).isEqualTo(3);
        write("b", FIVE);
    }

    private int cleanUpEverything() throws SQLException {
        TestDatabase.execute(connections, "update locker_guard set seen_at = 0");
        return guard.cleanUp(connections, Duration.ofDays(1));
    }

    private void check(String resource, Hold hold) throws SQLException {
        try (Connection connection = begin()) {
            guard.check(connection, resource, hold);
            connection.commit();
        }
    }

    /** Checks as a framework's annotation does. */
    private void admit(Hold hold) throws SQLException {
        try (Connection connection = begin()) {
            new GuardTable(guard, Statements.of(connection)).admitHolds(List.of(hold), null);
            connection.commit();
        }
    }
}

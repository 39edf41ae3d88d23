package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.testkit.service.ManualServiceClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Sessions: on which connection they are told, how they live, and how they end. */
abstract class ServiceSessionTests {
    private static final Duration LEASE = ServiceContract.LEASE;
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration A_WHILE = ServiceContract.A_WHILE;

    abstract ServiceContract contract();

    private ManualServiceClient a() {
        return contract().a;
    }

    private ManualServiceClient b() {
        return contract().b;
    }

    private LockName name() {
        return contract().name;
    }

    @Test
    void aResumedSessionSeesAGrantThatWasMadeMeanwhile() {
        String first = b().open(LEASE);
        b().carry(ManualServiceClient.acquire(first, 1, name()));
        String second = a().open(LEASE);
        a().carry(ManualServiceClient.acquire(second, 1, name()));
        a().carry(ManualServiceClient.acquire(second, 2, contract().named("orders/43")));
        a().close();
        b().carry(ManualServiceClient.release(first, 2, 1));

        SessionResumed resumed = contract().talk().resume(second);

        assertThat(resumed.alive()).isTrue();
        assertThat(resumed.standings()).hasSize(2).allSatisfy(standing -> {
            assertThat(standing.reply()).isInstanceOf(Reply.Granted.class);
            assertThat(standing.surroundings()).isNotNull();
        });
    }

    @Test
    void eventsGoToTheConnectionThatResumedTheSession() {
        String first = b().open(LEASE);
        b().carry(ManualServiceClient.acquire(first, 1, name()));
        String second = a().open(LEASE);
        a().carry(ManualServiceClient.acquire(second, 1, name()));
        a().close();
        ManualServiceClient again = contract().talk();
        assertThat(again.resume(second).standings())
                .singleElement()
                .satisfies(standing -> assertThat(standing.reply()).isEqualTo(new Reply.Queued(0, 2)));

        b().carry(ManualServiceClient.release(first, 2, 1));

        ServiceContract.awaitGrant(again, second);
    }

    @Test
    void theOlderOfTwoConnectionsGetsNoMoreEvents() {
        String first = b().open(LEASE);
        b().carry(ManualServiceClient.acquire(first, 1, name()));
        String second = a().open(LEASE);
        a().carry(ManualServiceClient.acquire(second, 1, name()));
        ManualServiceClient newer = contract().talk();
        newer.resume(second);

        b().carry(ManualServiceClient.release(first, 2, 1));

        ServiceContract.awaitGrant(newer, second);
        Await.always(
                A_WHILE,
                "the older connection receives no events",
                () -> a().events().isEmpty());
        assertThat(a().carry(new Command.Heartbeat(second))).isEqualTo(Reply.DONE);
    }

    @Test
    void aLateCallOnAnOlderConnectionDoesNotMoveTheSession() {
        String first = b().open(LEASE);
        b().carry(ManualServiceClient.acquire(first, 1, name()));
        String second = a().open(LEASE);
        ManualServiceClient newer = contract().talk();
        newer.resume(second);
        newer.carry(ManualServiceClient.acquire(second, 1, name()));

        a().resume(second);
        a().carry(new Command.OpenSession(second, "test", LEASE.toNanos() / 1_000));
        b().carry(ManualServiceClient.release(first, 2, 1));

        ServiceContract.awaitGrant(newer, second);
        assertThat(a().events()).isEmpty();
    }

    @Test
    void aSessionThatExpiredWhileDisconnectedIsReported() {
        String session = a().open(SHORT);
        a().carry(ManualServiceClient.acquire(session, 1, name()));
        a().close();
        Await.until(
                "the session's lock is free", () -> b().look(name()).document().isEmpty());

        ManualServiceClient again = contract().talk();

        assertThat(again.resume(session)).satisfies(resumed -> {
            assertThat(resumed.alive()).isFalse();
            assertThat(resumed.standings()).isEmpty();
        });
        assertThat(again.carry(new Command.Heartbeat(session))).isEqualTo(Reply.UNKNOWN);
    }

    @Test
    void theExpiryOfASessionIsReportedOnItsConnection() {
        String session = a().open(SHORT);

        Await.until("it is told", () -> a().events().contains(new Event.SessionEnded(session, true)));
    }

    @Test
    void heartbeatsKeepASessionAlive() {
        ManualHeartbeats life = new ManualHeartbeats(SHORT);
        String session = a().open(SHORT);
        a().carry(ManualServiceClient.acquire(session, 1, name()));

        for (int i = 0; i < 12; i++) {
            life.give(
                    () -> assertThat(a().carry(new Command.Heartbeat(session))).isEqualTo(Reply.DONE));
            Await.letPass(SHORT.dividedBy(4));
        }

        life.check(() -> assertThat(contract().seen(name()).grants()).hasSize(1));
    }

    @Test
    void resumingCountsAsAHeartbeat() {
        ManualHeartbeats life = new ManualHeartbeats(SHORT);
        String session = a().open(SHORT);
        for (int i = 0; i < 8; i++) {
            life.give(() -> assertThat(a().resume(session).alive()).isTrue());
            Await.letPass(SHORT.dividedBy(4));
        }
    }

    @Test
    void aSessionThatIsClosedGivesBackAllItHad() {
        String session = a().open(LEASE);
        a().carry(ManualServiceClient.acquire(session, 1, name()));

        assertThat(a().carry(new Command.CloseSession(session))).isEqualTo(Reply.DONE);

        assertThat(b().look(name()).document()).isEmpty();
        assertThat(a().carry(new Command.CloseSession(session))).isEqualTo(Reply.UNKNOWN);
        assertThat(a().resume(session).alive()).isFalse();
    }

    @Test
    void theEndOfAConnectionEndsNoSession() {
        String session = a().open(LEASE);
        a().carry(ManualServiceClient.acquire(session, 1, name()));

        a().close();

        Await.always(
                A_WHILE, "the lock is held", () -> !b().look(name()).document().isEmpty());
        assertThat(b().carry(new Command.Heartbeat(session))).isEqualTo(Reply.DONE);
    }
}

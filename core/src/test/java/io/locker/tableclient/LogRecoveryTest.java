package io.locker.tableclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import io.locker.tableclient.ParticipantFixture.Participant;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A participant recovers from outages, refusals and lost data. */
final class LogRecoveryTest {
    private final ParticipantFixture log = new ParticipantFixture();
    private final Participant client = log.join("a");

    private void release(ClaimId claim) {
        client.participant.want(ParticipantFixture.LOCK, new LockOperation.Release(claim, 0), log.now);
        log.settle();
    }

    private ClaimId acquire(String session) {
        ClaimId claim = client.acquire(session);
        log.settle();
        return claim;
    }

    private void restore(int entries) {
        log.entries.subList(entries, log.entries.size()).clear();
        client.disconnect();
        log.pass(Duration.ofMillis(200));
    }

    @Test
    void aRunningClientRaisesTheTokensOfARestoredLogForAll() {
        client.open("a1");
        int backup = log.entries.size();
        ClaimId before = acquire("a1");
        release(before);
        restore(backup);

        Participant newcomer = log.join("b");
        newcomer.open("b1");
        ClaimId after = newcomer.acquire("b1");
        log.settle();

        assertThat(newcomer.token(after)).isGreaterThan(client.token(before));
        assertThat(client.participant.takeWarning()).startsWith("The log has lost entries");
    }

    @Test
    void aHeartbeatDoesNotWaitForTheBackOff() {
        client.open("a1");
        client.rejection = new BackendUnavailableException("The broker is down.", null);
        acquire("a1");
        log.pass(Duration.ofMillis(1_400));
        client.rejection = null;
        client.beat("a1");

        assertThat(client.appended).last().asString().contains("beat a1");
    }

    @Test
    void aPermanentFailureIsNotRetriedUntilTheNextRequest() {
        client.rejection = BackendUnavailableException.lasting("The password is wrong.", null);
        client.open("a1");
        log.pass(Duration.ofSeconds(20));
        assertThat(client.appended).hasSize(3);

        client.rejection = null;
        client.open("a2");
        assertThat(client.lastAnswer()).isTrue();
    }

    @Test
    void aRefusedAcquireDoesNotSpoilLaterEntries() {
        client.open("a1");
        client.rejection = BackendUnavailableException.lasting("The entry is too large.", null);
        acquire("a1");
        log.pass(Duration.ofMillis(500));

        assertThat(client.appended).last().asString().contains("withdraw").doesNotContain("acquire");
    }

    @Test
    void aStoppedClientJoinsAReplacedLogAfterItsSessionsHaveEnded() {
        client.open("a1");
        ClaimId before = acquire("a1");
        log.write("locker-log 2 c 1");
        log.pass(Duration.ofSeconds(6));
        log.entries.clear();
        client.participant.restartIfStopped(log.now);
        assertThat(client.participant.stopped()).isNotNull();

        client.participant.sessionEnded("a1", name -> new BackendUnavailableException("The session ended.", null));
        client.participant.restartIfStopped(log.now);
        client.open("a2");
        assertThat(client.token(acquire("a2"))).isGreaterThan(client.token(before));
    }
}

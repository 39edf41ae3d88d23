package io.locker.tableclient;

import static io.locker.tableclient.ServiceClientFixture.LOCK;
import static io.locker.tableclient.ServiceClientFixture.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockMode;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.tableclient.ServiceClientFixture.Client;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client of a service believes when it has got another line, step by step. */
final class SessionResumptionTest {
    private static final Duration MOMENT = Duration.ofMillis(100);

    private final BackendUnavailableException later = new BackendUnavailableException("Not now.", null);
    private final ServiceClientFixture service = new ServiceClientFixture();
    private final Client a = service.join();
    private final Client b = service.join();

    private void open() {
        a.open("a1");
        b.open("b1");
    }

    @Test
    void precedesAllOtherCallsOnANewConnection() {
        open();
        ClaimId claim = a.acquire("a1");
        service.settle();
        a.disconnect();
        a.release(claim);
        a.serviceClient.ask(new BackendRequest.Heartbeat("a1", Duration.ofSeconds(5)));
        int before = a.said.size();
        service.pass(MOMENT);

        assertThat(a.said.get(before))
                .isInstanceOfSatisfying(
                        ServiceCall.ResumeSession.class,
                        resume -> assertThat(resume.session()).isEqualTo("a1"));
        assertThat(a.said).hasSize(before + 3);
    }

    @Test
    void repeatsAnAcceptedReleaseAndReportsItOnce() {
        open();
        ClaimId claim = a.acquire("a1");
        service.settle();
        a.release(claim);
        ServiceCall lost = a.serviceClient.calls(service.now).get(0);
        a.serviceClient.onMessages(List.of(new ServiceMessage.ReleaseAccepted(lost.id())), service.now);
        assertThat(a.serviceClient.updates()).containsExactly(new ClaimUpdate.Released(claim, true));

        a.disconnect();
        service.pass(MOMENT);

        assertThat(a.commands(Command.Release.class)).hasSize(1);
        assertThat(service.table.lock(LOCK)).isEmpty();
        assertThat(a.updates(ClaimUpdate.Released.class, claim)).isNull();
    }

    @Test
    void reportsAGrantThatWasMadeMeanwhile() {
        open();
        ClaimId first = a.acquire("a1");
        service.settle();
        ClaimId second = b.acquire("b1");
        service.settle();
        b.disconnect();
        a.release(first);
        service.settle();
        service.pass(MOMENT);

        assertThat(b.token(second)).isPositive();
    }

    @Test
    void reportsALostHold() {
        open();
        ClaimId claim = a.acquire("a1");
        service.settle();
        a.disconnect();
        service.apply(new Command.BreakHolds(LOCK, "ann", "stuck", a.token(claim)));
        service.pass(MOMENT);

        assertThat(a.updates(ClaimUpdate.Lost.class, claim))
                .isNotNull()
                .satisfies(lost -> assertThat(lost.detail()).contains("ann"));
        assertThat(service.table.locks()).isEmpty();
    }

    @Test
    void asksAgainForAClaimThatTheServiceDoesNotKnow() {
        open();
        ClaimId first = a.acquire("a1");
        service.settle();
        ClaimId second = b.acquire("b1");
        service.settle();
        a.disconnect();
        b.disconnect();
        service.forget("a1", "b1");
        service.pass(MOMENT);

        assertThat(a.updates(ClaimUpdate.Lost.class, first)).isNotNull();
        assertThat(b.token(second)).isGreaterThan(a.token(first));
    }

    @Test
    void withdrawsClaimsThatTheClientDoesNotKnow() {
        open();
        a.acquire("a1");
        service.settle();
        Claim orphan = Claim.of(new ClaimId("a1", 99), Demand.exclusive(), ClaimOrigin.NONE);
        service.apply(new Command.Acquire(new Command.RequestId("a1", 99, 0), OTHER, orphan, true));
        a.disconnect();
        service.pass(MOMENT);

        assertThat(service.table.locks()).hasSize(1);
    }

    @Test
    void keepsAHoldWhoseChangeOfModeMayHaveBeenMade() {
        open();
        ClaimId claim = new ClaimId("a1", 50);
        Claim updates = Claim.of(claim, Demand.of(LockMode.UPDATE), ClaimOrigin.NONE);
        a.serviceClient.want(LOCK, new LockOperation.Acquire(updates, LockOperation.WaitMode.QUEUE), service.now);
        service.settle();
        a.deaf = true;
        a.serviceClient.want(
                LOCK, new LockOperation.Convert(claim, LockMode.EXCLUSIVE, LockOperation.WaitMode.TRY), service.now);
        service.settle();
        a.disconnect();
        a.unreachable = true;
        service.pass(Duration.ofMillis(500));
        assertThat(a.updates(ClaimUpdate.Failed.class, claim)).isNotNull();

        a.serviceClient.want(LOCK, new LockOperation.Convert(claim, LockMode.UPDATE), service.now);
        a.deaf = false;
        a.unreachable = false;
        service.pass(Duration.ofSeconds(2));

        assertThat(a.updates(ClaimUpdate.Lost.class, claim)).isNull();
        assertThat(a.updates(ClaimUpdate.Converted.class, claim)).isNotNull();
    }

    @Test
    void reportsThatASessionHasEnded() {
        open();
        a.acquire("a1");
        service.settle();
        a.disconnect();
        service.apply(new Command.CloseSession("a1"));
        service.pass(MOMENT);

        assertThat(a.over).containsExactly("a1");
        a.serviceClient.sessionEnded("a1", lock -> later);
        service.settle();
        int before = a.said.size();
        service.pass(MOMENT);
        assertThat(a.said).hasSize(before);
    }
}

package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.log.ReplicatedLog.AppendFailure;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests the rules of the core, step by step. */
class ServerCoreTest extends SteppedCore {
    @Nested
    class Serving {
        @Test
        void servesOnceTheAnnouncementOfItsTermIsApplied() {
            core.leads(1, now, 0);
            assertThat(append()).isEqualTo(1);
            assertThat(core.serves()).isFalse();
            applyNext();
            assertThat(core.serves()).isTrue();
        }

        @Test
        void repeatsAnAnnouncementThatWasNotAppended() {
            core.leads(1, now, 0);
            append();
            core.failed(appended.remove().number(), AppendFailure.NOT_APPENDED, now);
            assertThat(append()).isZero();
            now = core.due(now);
            assertThat(append()).isEqualTo(1);
        }

        @Test
        void sendsNoResponseBeforeItsEntryIsApplied() {
            lead(1);
            ClientConnectionState connection = core.open();
            say(connection, new Command.OpenSession("s", "tests", 1_000_000));
            append();
            assertThat(heard(connection)).isEmpty();
            applyNext();
            assertThat(heard(connection)).hasSize(1);
        }

        @Test
        void endsAllConnectionsWhenItLosesLeadership() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            core.stopLeading(Optional.of("other"));
            assertThat(connection.isEnded()).isTrue();
            assertThat(core.next(now)).isNull();
        }

        @Test
        void hasAtMostFourEntriesInFlight() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            for (int i = 1; i <= 5; i++) {
                say(connection, NodeTestClient.acquire("s", i, "a" + i));
                append();
            }
            assertThat(appended).hasSize(4);
            applyNext();
            assertThat(append()).isEqualTo(1);
        }
    }

    @Nested
    class Heartbeats {
        @Test
        void heartbeatsAreAnsweredAfterAQuorumCheck() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            say(connection, new Command.Heartbeat("s"));
            assertThat(append()).isZero();
            assertThat(heard(connection)).isEmpty();
            confirm();
            assertThat(((ServiceMessage.CommandExecuted) heard(connection).get(0)).reply())
                    .isEqualTo(Reply.DONE);
        }

        @Test
        void aHeartbeatRenewsTheLeaseFromItsArrival() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            now += 9 * SECOND;
            say(connection, new Command.Heartbeat("s"));
            now += 9 * SECOND;
            assertThat(append()).isZero();
            now += SECOND;
            assertThat(append()).isEqualTo(1);
        }

        @Test
        void aHeartbeatIsNotAcknowledgedOnceTheExpiryIsAppended() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            now += 10 * SECOND;
            assertThat(append()).isEqualTo(1);
            long id = say(connection, new Command.Heartbeat("s"));
            confirm();
            assertThat(heard(connection)).isEmpty();
            applyNext();
            assertThat(heard(connection))
                    .anyMatch(message -> message instanceof ServiceMessage.CommandExecuted replied
                            && replied.id() == id
                            && replied.reply() instanceof Reply.Unknown);
        }

        @Test
        void aHeartbeatIsAcknowledgedIfTheExpiryHadNoEffect() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            now += 9 * SECOND;
            say(connection, NodeTestClient.acquire("s", 1, "a"));
            append();
            now += 10 * SECOND;
            append(); // the expiry, behind an entry of the session that is not applied yet
            say(connection, new Command.Heartbeat("s"));
            confirm();
            applyNext();
            applyNext();
            assertThat(heard(connection))
                    .anyMatch(message -> message instanceof ServiceMessage.CommandExecuted replied
                            && replied.reply() instanceof Reply.Done);
        }

        @Test
        void heartbeatsFailIfTheQuorumCheckFails() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            say(connection, new Command.Heartbeat("s"));
            core.confirmed(core.beginQuorumCheck(), false, now);
            assertThat(heard(connection).get(0)).isInstanceOf(ServiceMessage.Failed.class);
        }

        @Test
        void heartbeatsDuringAQuorumCheckWaitForTheNext() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            say(connection, new Command.Heartbeat("s"));
            long first = core.beginQuorumCheck();
            say(connection, new Command.Heartbeat("s"));
            core.confirmed(first, true, now);
            assertThat(heard(connection)).hasSize(1);
            confirm();
            assertThat(heard(connection)).hasSize(1);
        }

        @Test
        void aQuorumCheckCoversALimitedNumberOfHeartbeats() {
            lead(1);
            ClientConnectionState connection = lineWith("s", 10);
            for (int i = 0; i < 2_500; i++) {
                say(connection, new Command.Heartbeat("s"));
            }
            confirm();
            assertThat(heard(connection)).hasSize(1_000);
            confirm();
            assertThat(heard(connection)).hasSize(1_000);
            confirm();
            assertThat(heard(connection)).hasSize(500);
            assertThat(core.beginQuorumCheck()).isZero();
        }
    }

    @Nested
    class Sessions {
        @Test
        void leasesRestartInANewTerm() {
            lead(1);
            lineWith("s", 10);
            now += 9 * SECOND;
            core.stopLeading(Optional.empty());
            now += SECOND;
            lead(2);
            now += 9 * SECOND;
            assertThat(append()).isZero();
            now += SECOND;
            assertThat(append()).isEqualTo(1);
        }

        @Test
        void manySimultaneousExpiriesAreSplitAcrossEntries() {
            lead(1);
            ClientConnectionState connection = core.open();
            for (int i = 0; i < 1_000; i++) {
                say(connection, new Command.OpenSession("s" + i, "tests", 1_000_000));
            }
            run();
            now += SECOND;
            append();
            assertThat(appended).allMatch(batch -> batch.chores().size() <= 128);
            run();
            assertThat(core.served().table().sessions()).isEmpty();
        }
    }

    @Nested
    class Time {
        @Test
        void entryTimeNeverGoesBackEvenIfANewLeadersClockDoes() {
            lead(1);
            long before = core.served().table().time();
            core.stopLeading(Optional.empty());
            core.leads(2, now, before - 900_000);
            run();
            assertThat(core.served().table().time()).isGreaterThanOrEqualTo(before);
        }

        @Test
        void entryTimeFollowsTheMonotonicClock() {
            lead(1);
            long before = core.served().table().time();
            now += 3 * SECOND;
            lineWith("s", 10);
            assertThat(core.served().table().time() - before).isEqualTo(3_000_000);
        }
    }
}

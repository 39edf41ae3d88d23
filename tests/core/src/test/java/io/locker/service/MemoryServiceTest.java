package io.locker.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.locker.testkit.ManualHeartbeats;
import io.locker.testkit.PauseFreeTime;
import io.locker.testkit.ServiceContract;
import io.locker.testkit.service.ManualServiceClient;
import io.locker.testkit.service.MemoryService;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What every service promises, on the one in this process; and the harm that can be done to it. */
final class MemoryServiceTest extends ServiceContract {
    @Override
    protected ServiceSubject newSubject() {
        MemoryService service = new MemoryService(PauseFreeTime.INSTANCE);
        return new ServiceSubject() {
            @Override
            public ServiceConnector open() {
                return service.open();
            }

            @Override
            public void close() {
                service.close();
            }
        };
    }

    @Nested
    class Harm {
        private static final LockName LOCK = new LockName("orders/42");
        private static final Duration LEASE = Duration.ofSeconds(3);
        private static final Duration LONG = Duration.ofSeconds(60);

        private final MemoryService service = new MemoryService(PauseFreeTime.INSTANCE);
        private final ServiceConnector client = service.open();
        private final ManualServiceClient talk = new ManualServiceClient(client);

        @AfterEach
        void close() {
            service.close();
        }

        @Test
        void theEndOfEachConnectionIsReported() {
            service.endConnections();

            Await.until("it is told", talk::isOver);
            assertThat(new ManualServiceClient(client).look(LOCK).document()).isEmpty();
        }

        @Test
        void aCommandWhoseReplyIsDroppedWasExecuted() {
            String session = talk.open(LONG);
            service.dropWhatIsSaidNext();

            long call = talk.say(id -> new ExecuteCommand(id, ManualServiceClient.acquire(session, 1, LOCK)));

            Await.until("the line is over", talk::isOver);
            assertThat(talk.answer(call)).isEmpty();
            assertThat(service.locks()).containsExactly(LOCK);
        }

        @Test
        void aWithheldMessageIsDeliveredLater() {
            String session = talk.open(LONG);
            service.holdBack(true);
            long call = talk.say(id -> new ExecuteCommand(id, ManualServiceClient.acquire(session, 1, LOCK)));
            Await.until("it was carried out", () -> service.locks().contains(LOCK));
            assertThat(talk.answer(call)).isEmpty();

            service.holdBack(false);

            Await.until("it is answered", () -> talk.answer(call).isPresent());
        }

        @Test
        void aServiceThatIsGoneCannotBeReached() {
            service.beUnreachable(true);
            assertThatThrownBy(() -> client.connect(talk)).isInstanceOf(BackendUnavailableException.class);

            service.beUnreachable(false);
            assertThat(new ManualServiceClient(client).look(LOCK).document()).isEmpty();
        }

        @Test
        void aRestartOrANewTermRenewsAllLeases() {
            ManualHeartbeats life = new ManualHeartbeats(LEASE);
            String session = talk.open(LEASE);
            for (int i = 0; i < 4; i++) {
                Await.letPass(LEASE.dividedBy(2));
                life.give(service::newTerm);
                Await.letPass(LEASE.dividedBy(2));
                life.give(service::restart);
            }

            life.check(() -> assertThat(service.sessions()).containsExactly(session));
            assertThat(service.look(LockTable::term)).isEqualTo(4L);
            Await.until("it dies", () -> service.sessions().isEmpty());
        }

        @Test
        void aHeartbeatIsNotCountedAsAnAppliedCommand() {
            String session = talk.open(LONG);
            long before = service.applied();

            assertThat(talk.carry(new Command.Heartbeat(session))).isEqualTo(Reply.DONE);

            assertThat(service.applied()).isEqualTo(before);
        }
    }
}

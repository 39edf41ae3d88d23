package io.locker.testsupport.leaders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.CandidateStatus;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leader;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd.Reason;
import io.locker.api.LeadershipStarted;
import io.locker.api.LockLostException;
import io.locker.testkit.Await;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The scenarios that {@code @WhileLeader} and {@code LeaderGuard} pass in Spring and in Quarkus. */
public abstract class WhileLeaderContract {
    private static final Election.Body FOR_EVER = lead -> new CountDownLatch(1).await();

    private final String id = UUID.randomUUID().toString();
    private final List<Locker> clients = new ArrayList<>();
    private final List<Instance> instances = new ArrayList<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();
    private final Locker operator = client("operator");

    /** One instance of an application whose method {@code @WhileLeader("outbox")} follows a script. */
    public interface Instance {
        /** {@return the hold of the election, as {@code CurrentHolds} shows it to the calling thread} */
        Hold currentHold();

        /**
         * Inserts a row into the table {@code sent}, in a transaction that begins with the guard.
         *
         * @param lead the lead for the guard
         * @param beforeCommit the rest of the transaction
         * @throws Exception if the transaction fails
         */
        void send(Leadership lead, Runnable beforeCommit) throws Exception;

        /**
         * Calls the guard outside a transaction.
         *
         * @param lead the lead for the guard
         */
        void guard(Leadership lead);

        /**
         * Runs work in a transactional method that is {@code @Locked("step")}.
         *
         * @param work the body of the method
         * @throws Exception if the call fails
         */
        void step(Callable<?> work) throws Exception;

        /** Shuts down, and returns when the beans are destroyed. May be called twice. */
        void shutDown();
    }

    /** For subclasses. */
    protected WhileLeaderContract() {}

    /**
     * Starts an instance.
     *
     * @param locker its client
     * @param script its bean
     * @param database the JDBC URL of its database
     * @return the instance, which has joined the election
     * @throws SQLException if the database cannot be opened
     */
    protected abstract Instance start(Locker locker, LeaderScript script, String database) throws SQLException;

    private String database() {
        return "jdbc:h2:mem:" + id + ";USER=postgres;DB_CLOSE_DELAY=-1;INIT=create table if not exists sent (id int)";
    }

    private long queryNumber(String sql) {
        try (var connection = DriverManager.getConnection(database());
                var statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return statement.getUpdateCount();
            }
            try (var rows = statement.getResultSet()) {
                return rows.next() ? rows.getLong(1) : -1;
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Locker client(String name) {
        Locker client = Locker.open(
                "memory:" + id, LockerOptions.defaults().withHolder(name).withLease(Duration.ofHours(1)));
        clients.add(client);
        return client;
    }

    private Instance start(String name, LeaderScript script) {
        try {
            Instance instance = start(client(name), script, database());
            instances.add(instance);
            return instance;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitWaiting(String name) {
        Await.until(name + " waits", () -> operator.election("outbox").waiting().contains(name));
    }

    private static CompletableFuture<?> shutDownInBackground(Instance instance) {
        return CompletableFuture.runAsync(instance::shutDown, task -> new Thread(task).start());
    }

    @AfterEach
    void stop() {
        finish.complete(true);
        instances.forEach(Instance::shutDown);
        clients.forEach(Locker::close);
    }

    @Test
    void onlyTheLeaderRunsTheMethod() throws Exception {
        CompletableFuture<Instance> self = new CompletableFuture<>();
        CompletableFuture<Hold> current = new CompletableFuture<>();
        LeaderScript one = new LeaderScript(lead -> {
            current.complete(self.get().currentHold());
            FOR_EVER.lead(lead);
        });
        LeaderScript two = new LeaderScript(FOR_EVER);
        self.complete(start("one", one));
        Leadership lead = one.awaitCall(1);
        start("two", two);
        awaitWaiting("two");

        assertThat(one.steps).containsExactly("started outbox", "called");
        assertThat(two.steps).isEmpty();
        assertThat(operator.election("outbox").leader().map(Leader::name)).contains("one");
        assertThat(Await.get(current).token()).isEqualTo(lead.token());
    }

    @Test
    void aLossInterruptsTheMethodAndIsNoFailure() {
        LeaderScript one = new LeaderScript(FOR_EVER);
        start("one", one);
        Leadership first = one.awaitCall(1);

        clients.get(1).lock("outbox").breakHolds("a test");

        assertThat(one.awaitEnd(1).failure()).isEmpty();
        assertThat(one.awaitCall(2).token()).isGreaterThan(first.token());
        assertThat(one.steps).containsExactly("started outbox", "called", "ended LOST", "started outbox", "called");
    }

    /** Deposes a leader inside a locked step, which reacts to the interrupt as given. The lead must end afterwards. */
    private void deposeDuringStep(Callable<?> reaction) {
        CompletableFuture<Instance> self = new CompletableFuture<>();
        CompletableFuture<Boolean> inStep = new CompletableFuture<>();
        LeaderScript one = new LeaderScript(lead -> {
            if (!inStep.isDone()) {
                Throwable _ = catchThrowable(() -> self.join().step(() -> {
                    inStep.complete(true);
                    Throwable _ = catchThrowable(() -> FOR_EVER.lead(lead));
                    return reaction.call();
                }));
            }
            FOR_EVER.lead(lead);
        });
        self.complete(start("one", one));
        Await.until("the step runs", inStep::isDone);

        clients.get(1).lock("outbox").breakHolds("a test");

        assertThat(one.awaitEnd(1).end().reason()).isEqualTo(Reason.LOST);
    }

    @Test
    void aLockedStepDoesNotUseUpTheInterruptOfTheLead() {
        deposeDuringStep(() -> "ignores the interrupt");
    }

    @Test
    void norDoesAStepThatLosesItsOwnLockToo() {
        deposeDuringStep(() -> {
            clients.get(1).lock("step").breakHolds("a test");
            throw new InterruptedException();
        });
    }

    @Test
    void aLeaderThatStopsTheApplicationIsNotInterrupted() {
        CompletableFuture<Instance> self = new CompletableFuture<>();
        LeaderScript one = new LeaderScript(_ -> self.join().shutDown());
        self.complete(start("one", one));

        Await.until("the bean is destroyed", () -> one.steps.size() > 2);
        assertThat(one.steps).startsWith("started outbox", "called", "destroyed");
    }

    @Test
    void aMethodThatReturnsGivesUpTheLead() {
        LeaderScript one = new LeaderScript(lead -> finish.get());
        LeaderScript two = new LeaderScript(FOR_EVER);
        start("one", one);
        one.awaitCall(1);
        start("two", two);
        awaitWaiting("two");

        finish.complete(true);

        two.awaitCall(1);
        assertThat(one.steps).containsExactly("started outbox", "called", "ended RESIGNED");
        assertThat(one.awaitEnd(1).failure()).isEmpty();
        awaitWaiting("one");
    }

    @Test
    void aMethodThatThrowsFailsItsLead() {
        IOException planted = new IOException("planted");
        LeaderScript one = new LeaderScript(lead -> {
            throw planted;
        });
        start("one", one);

        assertThat(one.awaitEnd(2).failure()).containsSame(planted);
        CandidateStatus status = clients.get(1).candidates().get(0);
        assertThat(status.failing()).isTrue();
        assertThat(status.lastFailure()).containsSame(planted);
    }

    @Test
    void aListenerThatRefusesTheStartFailsTheLead() {
        LeaderScript one = new LeaderScript(FOR_EVER);
        one.listener = event -> {
            throw new IllegalStateException(event instanceof LeadershipStarted ? "at the start" : "at the end");
        };
        start("one", one);

        assertThat(one.awaitEnd(2).failure().orElseThrow()).hasMessage("at the start");
        assertThat(one.steps).doesNotContain("called");
    }

    @Test
    void theShutdownInterruptsTheMethodAndAwaitsIt() throws Exception {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        LeaderScript one = new LeaderScript(lead -> {
            interrupted.complete(lead.awaitEnd().reason() == Reason.LEFT);
            finish.get();
        });
        LeaderScript two = new LeaderScript(FOR_EVER);
        Instance leader = start("one", one);
        Leadership lead = one.awaitCall(1);
        start("two", two);
        awaitWaiting("two");

        CompletableFuture<?> shutdown = shutDownInBackground(leader);

        assertThat(Await.get(interrupted)).isTrue();
        Await.always(Duration.ofMillis(200), "the method keeps its beans", () -> one.steps.size() == 2);
        assertThat(lead.hold().isValid()).isTrue();
        assertThat(two.steps).isEmpty();
        finish.complete(true);
        Await.get(shutdown);
        assertThat(one.steps).containsExactly("started outbox", "called", "ended LEFT", "destroyed");
        two.awaitCall(1);
    }

    @Test
    void aWaitingInstanceLeavesAtItsShutdown() {
        LeaderScript one = new LeaderScript(FOR_EVER);
        LeaderScript two = new LeaderScript(FOR_EVER);
        start("one", one);
        one.awaitCall(1);
        Instance waiting = start("two", two);
        awaitWaiting("two");

        waiting.shutDown();

        Await.until("nobody waits", () -> operator.election("outbox").waiting().isEmpty());
        assertThat(two.steps).containsExactly("destroyed");
    }

    @Test
    void theGuardRefusesALeaderWhoseSuccessorHasWritten() throws Exception {
        LeaderScript one = new LeaderScript(FOR_EVER);
        Instance instance = start("one", one);
        Leadership lead = one.awaitCall(1);
        instance.send(lead, () -> {});
        assertThat(queryNumber("select max(token) from locker_guard"))
                .isEqualTo(lead.token().value());

        queryNumber("update locker_guard set token = token + 1024 where token > 0");

        assertThatThrownBy(() -> instance.send(lead, () -> {}))
                .satisfies(e -> assertThat(e.getClass().getSimpleName()).isEqualTo("StaleTokenException"));
        assertThat(queryNumber("select count(*) from sent")).isOne();
    }

    @Test
    void aGuardedTransactionRollsBackIfTheLeadIsLost() {
        LeaderScript one = new LeaderScript(FOR_EVER);
        Instance instance = start("one", one);
        Leadership lead = one.awaitCall(1);

        assertThatThrownBy(() ->
                        instance.send(lead, () -> clients.get(1).lock("outbox").breakHolds("a test")))
                .hasStackTraceContaining(LockLostException.class.getName());
        assertThat(queryNumber("select count(*) from sent")).isZero();
    }

    @Test
    void theGuardNeedsATransaction() {
        LeaderScript one = new LeaderScript(FOR_EVER);
        Instance instance = start("one", one);

        assertThatThrownBy(() -> instance.guard(one.awaitCall(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("LeaderGuard needs a JPA or JDBC transaction");
    }

    @Test
    void theGuardEndsABusyLoopButAllowsALastStep() {
        CompletableFuture<Instance> self = new CompletableFuture<>();
        LeaderScript one = new LeaderScript(lead -> {
            Instance instance = self.join();
            lead.resign();
            assertThatThrownBy(() -> instance.send(lead, () -> {})).isInstanceOf(CancellationException.class);
            lead.awaitEnd();
            instance.send(lead, () -> {});
            finish.join();
        });
        self.complete(start("one", one));

        Await.until("the last step commits", () -> queryNumber("select count(*) from sent") == 1);
    }
}

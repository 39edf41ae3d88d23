package io.locker.quarkus;

import io.agroal.api.AgroalDataSource;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.testsupport.leaders.LeaderScript;
import io.locker.testsupport.leaders.WhileLeaderContract;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The shared scenarios, with a stand-in for the container. The example warehouse runs in the real one. */
final class WhileLeaderTest extends WhileLeaderContract {

    record Outbox(LeaderScript script) {
        @WhileLeader("${leader.name:outbox}")
        void forward(Leadership lead) throws Exception {
            script.run(lead);
        }

        @Locked("step")
        @Transactional
        void step() {}
    }

    @Override
    protected Instance start(Locker locker, LeaderScript script, String database) throws SQLException {
        AgroalDataSource pool = Narayana.pool(database);
        Calls calls = new Calls(Outbox.class, locker, Map.of(), name -> pool);
        Leaders leaders = new Leaders(() -> locker, name -> Optional.empty(), calls.holds, script::on);
        leaders.add(Outbox.class, new Outbox(script));
        leaders.join();
        return new Application(calls, pool, script, new JtaLeaderGuard(calls.guard, Narayana.REGISTRY));
    }

    private record Application(Calls calls, AgroalDataSource pool, LeaderScript script, LeaderGuard leaderGuard)
            implements Instance {
        @Override
        public Hold currentHold() {
            return calls.holds.get("outbox");
        }

        @Override
        public void send(Leadership lead, Runnable beforeCommit) throws Exception {
            calls.inNewTransaction(() -> {
                leaderGuard.check(lead);
                try (Connection connection = pool.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("insert into sent values (1)");
                }
                beforeCommit.run();
                return true;
            });
        }

        @Override
        public void guard(Leadership lead) {
            leaderGuard.check(lead);
        }

        @Override
        public void step(Callable<?> work) throws Exception {
            calls.call("step", work);
        }

        /** The steps that {@link GracefulShutdown} takes before any bean is destroyed. */
        @Override
        public void shutDown() {
            if (!calls.holds.runningCalls().isStopping()) {
                calls.holds.runningCalls().stop(Duration.ofMinutes(1));
                calls.holds.runningCalls().awaitCalls();
                script.destroy();
                pool.close();
            }
        }
    }
}

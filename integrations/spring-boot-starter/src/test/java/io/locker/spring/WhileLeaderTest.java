package io.locker.spring;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testsupport.leaders.LeaderScript;
import io.locker.testsupport.leaders.WhileLeaderContract;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The shared scenarios. */
class WhileLeaderTest extends WhileLeaderContract {

    @EnableTransactionManagement(proxyTargetClass = true)
    static class Transactions {}

    static class Outbox implements DisposableBean {
        private final LeaderScript script;
        private final LeaderGuard guard;
        private final JdbcTemplate jdbc;

        Outbox(LeaderScript script, LeaderGuard guard, DataSource database) {
            this.script = script;
            this.guard = guard;
            jdbc = new JdbcTemplate(database);
        }

        @WhileLeader("${leader.name:outbox}")
        void forward(Leadership lead) throws Exception {
            script.run(lead);
        }

        @Transactional
        public void send(Leadership lead, Runnable beforeCommit) {
            guard.check(lead);
            jdbc.update("insert into sent values (1)");
            beforeCommit.run();
        }

        @Locked("step")
        @Transactional
        public void step(Callable<?> work) throws Exception {
            work.call();
        }

        @EventListener
        void on(Object event) {
            script.on(event);
        }

        @Override
        public void destroy() {
            script.destroy();
        }
    }

    @Override
    protected Instance start(Locker locker, LeaderScript script, String database) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.registerBean("locker", Locker.class, () -> locker);
        context.registerBean(LeaderScript.class, () -> script);
        context.registerBean(DataSource.class, () -> new DriverManagerDataSource(database));
        context.registerBean(
                DataSourceTransactionManager.class,
                () -> new DataSourceTransactionManager(context.getBean(DataSource.class)));
        context.register(Transactions.class, Outbox.class, LockerAutoConfiguration.class);
        context.refresh();
        return new Application(context);
    }

    private record Application(AnnotationConfigApplicationContext context) implements Instance {
        @Override
        public Hold currentHold() {
            return context.getBean(CurrentHolds.class).get("outbox");
        }

        @Override
        public void send(Leadership lead, Runnable beforeCommit) {
            context.getBean(Outbox.class).send(lead, beforeCommit);
        }

        @Override
        public void guard(Leadership lead) {
            context.getBean(LeaderGuard.class).check(lead);
        }

        @Override
        public void step(Callable<?> work) throws Exception {
            context.getBean(Outbox.class).step(work);
        }

        @Override
        public void shutDown() {
            context.close();
        }
    }
}

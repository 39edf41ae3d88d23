package io.locker.rabbitmq;

import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RabbitTestCluster;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The outage contract on RabbitMQ. */
@Tag("slow")
final class RabbitOutageContractTest extends OutageContract {
    private final RabbitControl control = new RabbitControl();

    @Override
    protected ServerLaunchConfig server() {
        return control.launchConfig();
    }

    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        control.raiseMemoryAlarm(server);
        return () -> control.clearMemoryAlarm(server);
    }

    @Override
    protected int connectionLimit() {
        return 1;
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        return Optional.of(new PasswordLogin(address(server).replace(":guest@", "@"), server.port(), "guest"));
    }

    @Override
    protected String address(TestServer server) {
        return RabbitTestStream.on(server).uri();
    }

    /** The first node leads the stream. The others replace it only after {@code net_ticktime}. */
    @Override
    protected Optional<OutageCluster> startCluster() {
        RabbitTestCluster cluster = new RabbitTestCluster(
                RabbitLaunchConfig.PLAIN.withVariables("RABBITMQ_SERVER_START_ARGS=-kernel net_ticktime 8"));
        return Optional.of(new OutageCluster(cluster.from(0), cluster.first()::freeze, cluster::close));
    }
}

package io.locker.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.LockException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Question;
import java.io.IOException;
import java.util.Objects;

/** Examines the first node that responds, for {@code locker doctor}. It creates no stream, and appends nothing. */
final class RabbitExaminer {
    /** The first version with streams. */
    private static final String OLDEST = "3.9";

    private RabbitExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        RabbitAddress address = RabbitAddress.of(request.uri(), PasswordSource.of(request));
        if (address.tls() != null) {
            new CertificateExaminer(request.uri(), request.requestTimeout(), checkup)
                    .examine(address.nodes(), CertificateExaminer.Preamble.NONE);
        }
        RabbitConnector connector = new RabbitConnector(address, request.requestTimeout(), request.time(), false);
        LockException failure = null;
        connector.nodes().refresh(request.requestTimeout());
        for (HostAddress node : connector.nodes().known().order()) {
            try {
                examineNode(connector, node, checkup);
                checkup.membersDown(SilentHosts.among(address.nodes(), request.requestTimeout()));
                checkup.leaveOpen(Question.SPACE, "AMQP does not reveal free space; run rabbitmq-diagnostics status.");
                checkup.leaveOpen(
                        Question.DELETION, "AMQP does not reveal retention policies; run rabbitmqctl list_policies.");
                return;
            } catch (IOException | ShutdownSignalException e) {
                failure = RabbitErrors.unreachable(e, address);
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private static void examineNode(RabbitConnector connector, HostAddress node, Checkup checkup) throws IOException {
        long deadline = connector.time().nanos() + connector.timeout();
        Connection connection =
                connector.connect(connector.newSocket(node), deadline).connection();
        try {
            if (!RabbitStreamSetup.exists(connection, connector.location().stream())) {
                checkup.reportNotSetUp();
                RabbitStreamSetup.rehearse(connection, connector.location());
            }
            checkup.sound(Check.CONNECTION, "A node accepts the login. server=" + node);
            checkup.version(
                    "RabbitMQ", String.valueOf(connection.getServerProperties().get("version")), OLDEST);
            checkup.notChecked(
                    Check.DURABILITY, "RabbitMQ does not sync writes to disk, so durability depends on the replicas.");
            checkup.notChecked(
                    Check.REPLICATION, "AMQP does not reveal a stream's replicas; run rabbitmq-streams stream_status.");
        } finally {
            connection.abort((int) Math.min(Integer.MAX_VALUE, connector.timeout() / 1_000_000));
        }
    }
}

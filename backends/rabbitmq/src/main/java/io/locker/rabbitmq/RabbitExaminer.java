package io.locker.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.LockException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.io.IOException;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Examines the first node that responds, for {@code locker doctor}. It creates no stream, and stores nothing.
 *
 * <p>It examines the user's permissions, the limit on queues, and alarms for disk or memory. It publishes one test
 * message, which reaches no queue. It does not check replicas, the clock or retention, and notices a lack of space only
 * by an alarm.
 */
final class RabbitExaminer {
    /** The first version with streams. */
    private static final String OLDEST = "3.9";

    private RabbitExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        RabbitAddress address = RabbitAddress.of(request.uri(), PasswordSource.of(request));
        CertificateExaminer.examine(request, address.tls() != null, address.nodes(), checkup);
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
        RabbitSocket socket = connector.newSocket(node);
        Connection connection = connector.connect(socket, deadline).connection();
        try {
            if (!RabbitStreamSetup.exists(connection, connector.location().stream())) {
                checkup.reportNotSetUp();
                RabbitStreamSetup.rehearse(connection, connector.location());
                examineReading(connection, connector.location(), checkup);
            }
            checkup.sound(Check.CONNECTION, "A node accepts the login. server=" + node);
            checkup.version(
                    "RabbitMQ", String.valueOf(connection.getServerProperties().get("version")), OLDEST);
            checkup.notChecked(
                    Check.DURABILITY, "RabbitMQ does not sync writes to disk, so durability depends on the replicas.");
            checkup.notChecked(
                    Check.REPLICATION, "AMQP does not reveal a stream's replicas; run rabbitmq-streams stream_status.");
            if (!examinePublishing(connection, connector, checkup)) {
                socket.abort(); // A node that blocks the connection would not read a request to close it.
            }
        } finally {
            connection.abort((int) Math.min(Integer.MAX_VALUE, connector.timeout() / 1_000_000));
        }
    }

    /** RabbitMQ checks the permission before it notices that the stream is missing. */
    private static void examineReading(Connection connection, RabbitAddress address, Checkup checkup) {
        try {
            Channel channel = connection.createChannel();
            channel.basicConsume(address.stream(), new DefaultConsumer(channel));
        } catch (IOException e) {
            reportRefusal(e, address, checkup);
        }
    }

    /**
     * Publishes a message that reaches no queue, because a node reveals its alarms only to publishers.
     *
     * @return whether the node has confirmed or refused the message
     */
    private static boolean examinePublishing(Connection connection, RabbitConnector connector, Checkup checkup)
            throws IOException {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        connection.addBlockedListener(outcome::complete, () -> {});
        Channel channel = connection.createChannel();
        channel.addShutdownListener(outcome::complete);
        channel.addConfirmListener((tag, all) -> outcome.complete(tag), (tag, all) -> outcome.complete(tag));
        channel.confirmSelect();
        // A node stops reading between the header and the body, so an empty message could be confirmed.
        channel.basicPublish("", "locker-doctor-" + UUID.randomUUID(), null, new byte[1]);
        if (!connector.time().await(connector.time().nanos() + connector.timeout(), outcome)) {
            checkup.notChecked(Check.RIGHTS, "The node did not confirm a message in time.");
            return false;
        }
        if (outcome.join() instanceof String alarm) {
            checkup.finding(
                    Check.CAPACITY,
                    "RabbitMQ blocks all publishers because of a resource alarm. alarm=\"" + alarm + '"',
                    Guarantee.PROGRESS,
                    "Free disk space or memory on the node that rabbitmq-diagnostics alarms names.");
            return false;
        }
        if (outcome.join() instanceof ShutdownSignalException closed) {
            reportRefusal(closed, connector.location(), checkup);
        }
        return true;
    }

    private static void reportRefusal(Exception failure, RabbitAddress address, Checkup checkup) {
        LockException refusal = RabbitErrors.refused(failure, address);
        if (refusal != null) {
            checkup.finding(
                    Check.RIGHTS,
                    String.valueOf(refusal.getMessage()),
                    Guarantee.PROGRESS,
                    "With rabbitmqctl set_permissions, let the user write to amq.default and read the stream.");
        }
    }
}

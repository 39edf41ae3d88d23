package io.locker.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** A stream for one test, on a server of its own or one that all tests share. */
record RabbitTestStream(TestServer server, String stream) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static RabbitTestStream shared() {
        return on(TestServers.shared(RabbitLaunchConfig.PLAIN));
    }

    static RabbitTestStream on(TestServer server) {
        return new RabbitTestStream(server, "test-" + UUID.randomUUID());
    }

    /** Returns a stream with a name of the greatest length, after which RabbitMQ cuts the text of its errors. */
    RabbitTestStream withLongName() {
        return new RabbitTestStream(server, stream + "x".repeat(200 - stream.length()));
    }

    String uri() {
        return server.url() + "?stream=" + stream;
    }

    LogBackend open() {
        return open(uri(), TIMEOUT);
    }

    static LogBackend open(String uri, Duration timeout) {
        return open(uri, timeout, TimeSource.system());
    }

    static LogBackend open(String uri, Duration timeout, TimeSource time) {
        return (LogBackend) new RabbitBackendProvider().open(new OpenRequest(BackendUri.parse(uri), timeout, time));
    }

    /** Opens a plain connection, as an operator would. */
    Connection connect() throws IOException {
        try {
            ConnectionFactory factory = new ConnectionFactory();
            URI at = URI.create(server.url());
            factory.setHost(at.getHost());
            factory.setPort(at.getPort());
            factory.setAutomaticRecoveryEnabled(false);
            return factory.newConnection();
        } catch (TimeoutException e) {
            throw new IOException(e);
        }
    }

    /** Something that an operator does. */
    interface OperatorAction {
        void on(Channel channel) throws IOException;
    }

    void operate(OperatorAction deed) {
        try (Connection connection = connect()) {
            Channel channel = connection.createChannel();
            deed.on(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void delete() {
        operate(channel -> channel.queueDelete(stream));
    }

    @Override
    public void close() {
        if (server.isAlive()) {
            delete();
        }
    }
}

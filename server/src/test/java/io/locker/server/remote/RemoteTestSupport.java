package io.locker.server.remote;

import io.locker.remote.RemoteBackendProvider;
import io.locker.service.ServiceConnector;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Helpers that build a test server's address and open a backend for it. */
final class RemoteTestSupport {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private RemoteTestSupport() {}

    static String at(int... ports) {
        return "locker://"
                + IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    static ServiceConnector open(String address) {
        return open(address, TIMEOUT);
    }

    static ServiceConnector open(String address, Duration timeout) {
        OpenRequest request = new OpenRequest(BackendUri.parse(address), timeout, TimeSource.system());
        return (ServiceConnector) new RemoteBackendProvider().open(request);
    }

    static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("locker-remote")
                        || thread.getName().startsWith("grpc-"))
                .collect(Collectors.toSet());
    }
}

package io.locker.testsupport.progress;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;

/** The progress contract on a real server. Each client has a proxy, which delays its data or holds it back. */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class NetworkProgressContract extends ProgressContract {
    private final List<ProxiedAddress> proxies = new ArrayList<>();
    private @Nullable TestServer running;
    private String address = "";

    /** Constructor for subclasses to call. */
    protected NetworkProgressContract() {}

    /**
     * Describes the server that the contract starts.
     *
     * @return a single server
     */
    protected abstract ServerLaunchConfig server();

    /**
     * Returns the address that all clients share.
     *
     * @param server the running server
     * @return the server's URL by default
     */
    protected String address(TestServer server) {
        return server.url();
    }

    /**
     * Starts the proxy for one client.
     *
     * @param server the running server
     * @return by default {@link #address}, with a proxy in front of the server's port
     */
    protected ProxiedAddress proxied(TestServer server) {
        return ProxiedAddress.of(address, server.port());
    }

    @BeforeAll
    final void startServer() {
        running = TestServers.own(server());
        address = address(running);
    }

    @AfterAll
    final void stopServer() {
        proxies.forEach(ProxiedAddress::close);
        Optional.ofNullable(running).ifPresent(TestServer::close);
    }

    @Override
    protected Duration lease() {
        return Duration.ofSeconds(8);
    }

    @Override
    protected final DistantClient open(LockerOptions options, Duration roundTrip) {
        ProxiedAddress proxied = proxied(Objects.requireNonNull(running));
        proxies.add(proxied);
        FaultProxy proxy = proxied.proxy();
        proxy.delay(roundTrip);
        return new DistantClient(Locker.open(proxied.address(), options), proxy::freeze, proxy::thaw);
    }
}

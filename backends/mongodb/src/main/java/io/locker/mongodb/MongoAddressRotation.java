package io.locker.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.event.ServerHeartbeatFailedEvent;
import com.mongodb.event.ServerMonitorListener;
import com.mongodb.spi.dns.InetAddressResolver;
import com.mongodb.spi.dns.InetAddressResolverProvider;
import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.RotatingResolver;
import io.locker.spi.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;

/**
 * Makes the driver try each IP address of a name. By itself, it goes on to the next one only after a connect timeout.
 */
final class MongoAddressRotation implements ServerMonitorListener {
    private final RotatingResolver resolver = new RotatingResolver();

    /** The driver would ignore the application's resolver, because the settings name this one. */
    private final Optional<InetAddressResolver> provided =
            ServiceLoader.load(InetAddressResolverProvider.class).findFirst().map(InetAddressResolverProvider::create);

    /** Returns the settings with a rotation, and with a connect timeout that the addresses of a name share. */
    static MongoClientSettings.Builder addTo(MongoClientSettings settings, Duration timeout) {
        List<HostPort> seeds = settings.getClusterSettings().getHosts().stream()
                .map(seed -> new HostPort(seed.getHost(), seed.getPort()))
                .toList();
        AddressRotation addresses = new AddressRotation(seeds, System::nanoTime);
        addresses.refresh(timeout.dividedBy(3));
        int perSeed = Math.max(1, addresses.known().order().size() / seeds.size());
        long millis = Math.max(
                1, settings.getSocketSettings().getConnectTimeout(TimeUnit.MILLISECONDS) / Math.min(3, perSeed));
        MongoAddressRotation rotation = new MongoAddressRotation();
        return MongoClientSettings.builder(settings)
                .inetAddressResolver(rotation::resolve)
                .applyToSocketSettings(socket -> socket.connectTimeout(millis, TimeUnit.MILLISECONDS))
                .applyToServerSettings(server -> server.addServerMonitorListener(rotation));
    }

    private List<InetAddress> resolve(String name) throws UnknownHostException {
        return provided.isPresent() ? resolver.order(name, provided.get().lookupByName(name)) : resolver.resolve(name);
    }

    @Override
    public void serverHeartbeatFailed(ServerHeartbeatFailedEvent event) {
        resolver.reportFailure(
                event.getConnectionId().getServerId().getAddress().getHost());
    }
}

package io.locker.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.event.ServerHeartbeatFailedEvent;
import com.mongodb.event.ServerMonitorListener;
import io.locker.internal.AddressRotation;
import io.locker.internal.RotatingResolver;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Makes the driver try each IP address of a name. By itself, it goes on to the next one only after a connect timeout.
 */
final class MongoAddressRotation implements ServerMonitorListener {
    private final RotatingResolver resolver = new RotatingResolver();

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
                .inetAddressResolver(rotation.resolver::resolve)
                .applyToSocketSettings(socket -> socket.connectTimeout(millis, TimeUnit.MILLISECONDS))
                .applyToServerSettings(server -> server.addServerMonitorListener(rotation));
    }

    @Override
    public void serverHeartbeatFailed(ServerHeartbeatFailedEvent event) {
        resolver.reportFailure(
                event.getConnectionId().getServerId().getAddress().getHost());
    }
}

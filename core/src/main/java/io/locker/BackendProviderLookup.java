package io.locker;

import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.NearestName;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;

/** The backends on the class path. */
final class BackendProviderLookup {
    /**
     * Locker's own providers. A shaded jar keeps only one service list unless its build merges them, but it still
     * contains the classes.
     */
    private static final List<String> OWN_PROVIDERS = List.of(
            "io.locker.memory.MemoryBackendProvider",
            "io.locker.jdbc.file.FileBackendProvider",
            "io.locker.jdbc.postgresql.PostgresBackendProvider",
            "io.locker.jdbc.mysql.MysqlBackendProvider",
            "io.locker.redis.RedisBackendProvider",
            "io.locker.kafka.KafkaBackendProvider",
            "io.locker.rabbitmq.RabbitBackendProvider",
            "io.locker.zookeeper.ZooKeeperBackendProvider",
            "io.locker.etcd.EtcdBackendProvider",
            "io.locker.nis.NisBackendProvider",
            "io.locker.remote.RemoteBackendProvider");

    private static final String DEPENDENCY_HINT = " hint=add the backend's dependency;"
            + " if it is packed into one jar with others, merge their META-INF/services";

    private static final String SCHEME_HINT = " hint=put the scheme before the host, as in redis://host:6379";

    private BackendProviderLookup() {}

    static BackendProvider forScheme(BackendUri uri) {
        Set<String> known = new TreeSet<>();
        for (BackendProvider provider : ServiceLoader.load(BackendProvider.class, Locker.class.getClassLoader())) {
            if (provider.schemes().contains(uri.scheme())) {
                return new LinkageExplainingProvider(provider);
            }
            known.addAll(provider.schemes());
        }
        for (BackendProvider provider : ownProviders()) {
            if (provider.schemes().contains(uri.scheme())) {
                return new LinkageExplainingProvider(provider);
            }
            known.addAll(provider.schemes());
        }
        boolean isHostAndPort = uri.rest().matches("[0-9]{1,5}(/.*)?");
        String nearest = isHostAndPort ? SCHEME_HINT : NearestName.hint(uri.scheme(), known);
        throw new IllegalArgumentException("No backend on the class path supports this scheme. scheme=" + uri.scheme()
                + " known=" + known + (nearest.isEmpty() ? DEPENDENCY_HINT : nearest));
    }

    private static List<BackendProvider> ownProviders() {
        List<BackendProvider> providers = new ArrayList<>();
        for (String name : OWN_PROVIDERS) {
            try {
                providers.add(Class.forName(name)
                        .asSubclass(BackendProvider.class)
                        .getConstructor()
                        .newInstance());
            } catch (ReflectiveOperationException | LinkageError absent) {
                // The program does not have this backend.
            }
        }
        return providers;
    }
}

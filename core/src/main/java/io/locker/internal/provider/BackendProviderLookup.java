package io.locker.internal.provider;

import io.locker.internal.text.NearestName;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;

/** The backends on the class path. */
public final class BackendProviderLookup {
    /**
     * Locker's own providers. A shaded jar keeps only one service list unless its build merges them, but it still
     * contains the classes.
     */
    private static final List<String> OWN_PROVIDERS = List.of(
            "io.locker.memory.MemoryBackendProvider",
            "io.locker.jdbc.file.FileBackendProvider",
            "io.locker.jdbc.postgresql.PostgresBackendProvider",
            "io.locker.jdbc.mysql.MysqlBackendProvider",
            "io.locker.jdbc.portable.JdbcBackendProvider",
            "io.locker.kubernetes.KubernetesBackendProvider",
            "io.locker.dynamodb.DynamoDbBackendProvider",
            "io.locker.mongodb.MongoBackendProvider",
            "io.locker.redis.RedisBackendProvider",
            "io.locker.kafka.KafkaBackendProvider",
            "io.locker.rabbitmq.RabbitBackendProvider",
            "io.locker.zookeeper.ZooKeeperBackendProvider",
            "io.locker.etcd.EtcdBackendProvider",
            "io.locker.nis.NisBackendProvider",
            "io.locker.remote.RemoteBackendProvider");

    private static final String DEPENDENCY_HINT = "add the backend's dependency;"
            + " if it is packed into one jar with others, merge their META-INF/services";

    private static final String SCHEME_HINT = " hint=put the scheme before the host, as in redis://host:6379";

    private BackendProviderLookup() {}

    /**
     * Returns the provider for an address, wrapped so that it explains a missing library.
     *
     * @throws IllegalArgumentException if there is none; the message names the dependency, if it is one of Locker's
     */
    public static BackendProvider forScheme(BackendUri uri) {
        Optional<BackendProvider> provider = find(uri.scheme());
        if (provider.isEmpty()) {
            throw new IllegalArgumentException(describeUnknown(uri, DEPENDENCY_HINT));
        }
        return provider.get();
    }

    /** Looks for the provider of a scheme in lower case, and wraps it so that it explains a missing library. */
    public static Optional<BackendProvider> find(String scheme) {
        Optional<BackendProvider> declared = MixedVersions.explaining(() -> find(scheme, declaredProviders()));
        if (declared.isPresent()) {
            return declared;
        }
        Optional<BackendProvider> own = find(scheme, ownProviders());
        return own.isPresent() ? own : find(scheme, UnresolvedBackends.providers());
    }

    private static Optional<BackendProvider> find(String scheme, Iterable<BackendProvider> providers) {
        for (BackendProvider provider : providers) {
            if (provider.schemes().contains(scheme)) {
                return Optional.of(new LinkageExplainingProvider(provider));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the message, a sentence and its fields, for an address that no provider opens.
     *
     * @param howToAdd the hint for a scheme that does not look like a typo
     */
    public static String describeUnknown(BackendUri uri, String howToAdd) {
        Set<String> known = new TreeSet<>();
        declaredProviders().forEach(provider -> known.addAll(provider.schemes()));
        ownProviders().forEach(provider -> known.addAll(provider.schemes()));
        return "No backend on the class path supports this scheme. scheme=" + uri.scheme() + " known=" + known
                + advice(uri, known, " hint=" + howToAdd);
    }

    private static String advice(BackendUri uri, Set<String> known, String howToAdd) {
        if (uri.rest().matches("[0-9]{1,5}(/.*)?")) {
            return SCHEME_HINT;
        }
        Optional<String> dependency = Dependencies.ofScheme(uri.scheme());
        if (dependency.isPresent()) {
            return " dependency=" + dependency.get() + howToAdd;
        }
        Set<String> candidates = new TreeSet<>(known);
        candidates.addAll(Dependencies.schemes());
        String nearest = NearestName.hint(uri.scheme(), candidates);
        return nearest.isEmpty() ? howToAdd : nearest;
    }

    private static Iterable<BackendProvider> declaredProviders() {
        return ServiceLoader.load(BackendProvider.class, BackendProviderLookup.class.getClassLoader());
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

package io.locker.spring.boot;

import com.mongodb.client.MongoClient;
import io.locker.mongodb.MongoOptions;
import io.locker.spi.StoreBackend;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.util.ClassUtils;

/** Opens the backend for {@code locker.use=mongo}, on the application's client and in its database. */
final class ApplicationMongo {
    private static final String DATABASE = "database";

    private ApplicationMongo() {}

    static Supplier<StoreBackend> opener(
            ConfigurableListableBeanFactory beans, LockerProperties properties, Duration requestTimeout) {
        if (!ClassUtils.isPresent("com.mongodb.client.MongoClient", beans.getBeanClassLoader())) {
            throw new IllegalStateException("locker.use=mongo needs MongoDB's synchronous driver; add"
                    + " spring-boot-starter-data-mongodb or org.mongodb:mongodb-driver-sync.");
        }
        Map<String, String> given = properties.backendOptions(DATABASE);
        if (!Set.of(DATABASE).containsAll(given.keySet())) {
            throw new IllegalStateException(
                    "With locker.use=mongo, locker.options accepts only database. found=" + given.keySet());
        }
        MongoClient client = beans.getBeanProvider(MongoClient.class).getIfUnique();
        if (client == null) {
            throw new IllegalStateException("locker.use=mongo needs one MongoClient bean, or a primary one; otherwise"
                    + " set locker.at to the address. found=" + List.of(beans.getBeanNamesForType(MongoClient.class)));
        }
        MongoOptions inDatabase = MongoOptions.defaults()
                .withDatabase(given.containsKey(DATABASE) ? given.get(DATABASE) : database(beans));
        MongoOptions options =
                properties.namespace() == null ? inDatabase : inDatabase.withCollection(properties.namespace());
        return () -> options.open(client, requestTimeout);
    }

    /** A factory of another class may choose the database by tenant, which would give instances separate locks. */
    private static String database(ConfigurableListableBeanFactory beans) {
        if (ClassUtils.isPresent("org.springframework.data.mongodb.MongoDatabaseFactory", beans.getBeanClassLoader())) {
            MongoDatabaseFactory factory =
                    beans.getBeanProvider(MongoDatabaseFactory.class).getIfUnique();
            if (factory != null && factory.getClass() == SimpleMongoClientDatabaseFactory.class) {
                return factory.getMongoDatabase().getName();
            }
        }
        throw new IllegalStateException("locker.use=mongo cannot tell the application's database without one plain"
                + " SimpleMongoClientDatabaseFactory bean; set locker.options.database.");
    }
}

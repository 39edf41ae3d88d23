package io.locker.spring.boot;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.spring.BootClass;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;

/** An application with {@code locker.use=mongo}. */
@Tag("ci")
class MongoApplicationTest {
    private final String database = "d" + UUID.randomUUID();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
            .withPropertyValues("locker.use=mongo", "locker.request-timeout=30s");

    private static String url() {
        return TestServers.shared(MongoLaunchConfig.STANDALONE).url();
    }

    private static void assertLocksAreAt(ApplicationContext context, String address) throws InterruptedException {
        try (Hold hold = context.getBean(Locker.class).lock("report").acquire(within(Await.SOON));
                Locker other = Locker.open(address, LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            assertThat(other.lock("report").inspect().holders())
                    .singleElement()
                    .satisfies(holder -> assertThat(holder.token()).isEqualTo(hold.token()));
        }
    }

    @Test
    void locksLiveInTheDatabaseOfSpringData() {
        String address = url() + "/" + database;
        runner.withConfiguration(AutoConfigurations.of(BootClass.MONGO.type(), BootClass.MONGO_DATA.type()))
                .withPropertyValues("spring.mongodb.uri=" + address, "spring.data.mongodb.uri=" + address)
                .run(context -> {
                    assertLocksAreAt(context, address);
                    context.stop();
                    context.start();
                    assertLocksAreAt(context, address);
                });
    }

    @Test
    void propertiesNameTheDatabaseAndTheCollection() {
        String url = url();
        runner.withBean(MongoClient.class, () -> MongoClients.create(url))
                .withPropertyValues("locker.options.database=" + database, "locker.namespace=jobs")
                .run(context -> assertLocksAreAt(context, url + "/" + database + "?collection=jobs"));
    }

    @Test
    void aCustomDatabaseFactoryRequiresAnExplicitDatabase() {
        try (MongoClient client = MongoClients.create(url())) {
            runner.withBean(MongoClient.class, () -> client)
                    .withBean(
                            MongoDatabaseFactory.class, () -> new SimpleMongoClientDatabaseFactory(client, database) {})
                    .run(context -> assertThat(context).getFailure().hasMessageContaining("locker.options.database"));
        }
    }

    @ParameterizedTest
    @CsvSource({"locker.enabled=true, needs one MongoClient bean", "locker.options.listen=false, accepts only database"
    })
    void anUnusableSetUpStopsTheStart(String property, String advice) {
        runner.withPropertyValues(property)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(advice));
    }

    @Test
    void withoutTheDriverTheMessageNamesIt() {
        runner.withClassLoader(new FilteredClassLoader("com.mongodb"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("mongodb-driver-sync"));
    }
}

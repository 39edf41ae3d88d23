package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests opening a PostgreSQL backend when the server or the schema is missing or unsuitable. */
@Tag("ci")
final class PostgresOpeningTest {
    private static final Duration TIMEOUT = Await.SOON;
    private static final LockName NAME = new LockName("opening/42");

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    @AfterEach
    void removeThePlace() {
        testSchema.close();
    }

    private static void assertFails(String address, Class<? extends LockException> how, String sentence) {
        assertThatThrownBy(() -> PostgresTestSchema.open(address, TIMEOUT))
                .isInstanceOf(how)
                .hasMessageStartingWith(sentence)
                .hasMessageNotContaining("secret");
    }

    private static void use(StoreBackend store) {
        assertThat(store.compareAndSet(new Swap(NAME, store.read(NAME).revision(), "mine", Taken.NOTHING, Set.of()))
                        .applied())
                .isTrue();
    }

    /** There is no such server, database or user. */
    @Nested
    class MissingServer {

        @Test
        void aClosedPortIsReported() throws IOException {
            int port = TestServers.freePort();

            assertFails(
                    "postgresql://me:secret@127.0.0.1:" + port + "/app",
                    BackendUnavailableException.class,
                    "No PostgreSQL server accepts connections at this address;");
        }

        @Test
        void anUnknownHostIsReported() {
            assertFails(
                    "postgresql://me:secret@nowhere.invalid/app",
                    BackendUnavailableException.class,
                    "The host name of the PostgreSQL server cannot be resolved.");
        }

        @Test
        void aServerThatDoesNotRespondIsReported() throws IOException {
            try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                long before = System.nanoTime();
                assertThatThrownBy(() -> PostgresTestSchema.open(
                                "postgresql://me:secret@127.0.0.1:" + silent.getLocalPort() + "/app",
                                Duration.ofMillis(300)))
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageNotContaining("secret");
                Await.inTime(before, Duration.ofSeconds(3), "it is given up");
            }
        }

        @Test
        void aMissingDatabaseIsReported() {
            String address = testSchema.address().replace("/postgres?", "/nothing_of_the_kind?");

            assertFails(address, BackendUnavailableException.class, "The database does not exist");
        }

        @Test
        void aMissingUserIsReported() {
            String address = testSchema.address().replace("postgres@", "nobody_of_the_kind:secret@");

            assertFails(address, NotPermittedException.class, "The PostgreSQL server denied access;");
        }
    }

    @Test
    void aMissingDriverIsNamedInTheError() throws Exception {
        try (URLClassLoader loader = loader(false, ClassLoader.getPlatformClassLoader())) {
            Object locker = loader.loadClass("io.locker.Locker")
                    .getMethod("open", String.class)
                    .invoke(null, "memory:");
            assertThat(locker).isInstanceOf(AutoCloseable.class);
            ((AutoCloseable) locker).close();

            assertThatThrownBy(() -> loader.loadClass("io.locker.Locker")
                            .getMethod("open", String.class)
                            .invoke(null, testSchema.address()))
                    .cause()
                    .hasMessageStartingWith("The PostgreSQL driver is not on the class path;");
        }
    }

    /** This happens in a container that provides one driver for all its applications. */
    @Test
    void aDriverThatCannotLoadOurClassesUsesItsOwnSockets() throws Exception {
        try (URLClassLoader drivers = loader(true, ClassLoader.getPlatformClassLoader());
                URLClassLoader program = loader(false, drivers)) {
            Object locker = program.loadClass("io.locker.Locker")
                    .getMethod("open", String.class)
                    .invoke(null, testSchema.address());
            Object can = locker.getClass().getMethod("capabilities").invoke(locker);
            ((AutoCloseable) locker).close();
            if (!can.toString().contains("PUSH")) {
                throw new Await.OutOfTime("The client did not hear its own notification in time.", null);
            }
        }
    }

    private static URLClassLoader loader(boolean ofTheDriver, ClassLoader parent) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.contains("org/postgresql") == ofTheDriver) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), parent);
    }

    /** The first client creates the tables, if it has the privilege. */
    @Nested
    class TheTables {

        @Test
        void concurrentClientsCreateTheTablesOnce() throws Exception {
            int clients = 6;
            ExecutorService threads = Executors.newFixedThreadPool(clients);
            try {
                CyclicBarrier start = new CyclicBarrier(clients);
                Callable<Integer> client = () -> {
                    start.await();
                    try (StoreBackend store = testSchema.open()) {
                        return store.post(NAME, List.of("claim"), Set.of())
                                .inbox()
                                .size();
                    }
                };
                List<Integer> sizes = new ArrayList<>();
                for (Future<Integer> future : threads.invokeAll(
                        IntStream.range(0, clients).mapToObj(i -> client).toList())) {
                    sizes.add(future.get());
                }
                // Each client sees its own claim, but not necessarily those posted concurrently.
                assertThat(sizes).doesNotContain(0);
                try (StoreBackend store = testSchema.open()) {
                    assertThat(store.read(NAME).inbox()).hasSize(clients);
                }
            } finally {
                threads.shutdownNow();
            }
        }

        @Test
        void tablesOfAnotherVersionAreRefused() {
            testSchema.open().close();
            testSchema.run("update SCHEMA.locker_schema set version = 99");

            assertFails(
                    testSchema.address(),
                    BackendUnavailableException.class,
                    "The tables were created by another version of Locker;");
        }

        @Test
        void partlyDroppedTablesAreCreatedAgain() {
            try (StoreBackend store = testSchema.openWithQuietPeriod(Duration.ZERO)) {
                testSchema.run("drop table SCHEMA.locker_lock");

                use(store);

                assertThat(testSchema.queryColumn("select tablename from pg_tables where schemaname = 'SCHEMA'"))
                        .contains("locker_lock");
            }
        }

        @Test
        void anApplicationsTableOfTheSameNameKeepsItsRows() {
            testSchema.run("create schema SCHEMA");
            testSchema.run("create table SCHEMA.locker_session as select 'gym' as id");

            assertThatThrownBy(() -> PostgresTestSchema.open(testSchema.address(), TIMEOUT))
                    .hasMessageContaining("locker_session already exists");

            assertThat(testSchema.queryColumn("select id from SCHEMA.locker_session"))
                    .containsExactly("gym");
        }

        @Test
        void tablesAreNotCreatedWithoutThePrivilege() {
            try (User user = new User("")) {
                assertThatThrownBy(() -> PostgresTestSchema.open(user.address(), TIMEOUT))
                        .isInstanceOf(NotPermittedException.class)
                        .hasMessageStartingWith("Locker's tables are missing, and this user may not create them;")
                        .hasMessageContaining("PostgresOptions.script()")
                        .hasMessageContaining("schema=" + testSchema.schema());
            }
        }

        @Test
        void theScriptCreatesTablesForUsersWithItsGrants() {
            testSchema.run(
                    PostgresOptions.defaults().withSchema(testSchema.schema()).script());
            try (User user = new User("grant usage on schema SCHEMA to %1$s;"
                            + " grant select, insert, update, delete on all tables in schema SCHEMA to %1$s;"
                            + " grant usage on all sequences in schema SCHEMA to %1$s");
                    StoreBackend store = PostgresTestSchema.open(user.address(), TIMEOUT)) {
                use(store);
            }
        }

        @Test
        void tablesAreNotUsedWithoutThePrivilege() {
            testSchema.open().close();
            try (User user = new User("")) {
                assertFails(
                        user.address(),
                        NotPermittedException.class,
                        "This user lacks a privilege in the lock database");
            }
            try (User user = new User("grant usage on schema SCHEMA to %1$s;"
                            + " grant select on all tables in schema SCHEMA to %1$s");
                    StoreBackend reader = PostgresTestSchema.open(user.address(), TIMEOUT)) {
                assertThat(reader.read(NAME).isEmpty()).isTrue();
                assertThatThrownBy(() -> use(reader)).isInstanceOf(NotPermittedException.class);
                assertThat(reader.read(NAME).isEmpty()).isTrue();
            }
        }

        @Test
        void aUserThatMayOnlyReadSeesWhichHoldersAreDead() {
            try (Locker owner = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Locker killed = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    User user = new User("grant usage on schema SCHEMA to %1$s;"
                            + " grant select on all tables in schema SCHEMA to %1$s");
                    Locker reader = Locker.open(user.address(), PostgresTestSchema.PATIENT)) {
                String alive = owner.lock("a").tryAcquire().orElseThrow().session();
                String dead = killed.lock("b").tryAcquire().orElseThrow().session();
                List<LockName> names = List.of(new LockName("a"), new LockName("b"));
                testSchema.run("update SCHEMA.locker_session set expires_at = now() where id = '" + dead + "'");

                assertThat(reader.statusOf(names))
                        .extracting(LockStatus::sessions)
                        .containsExactly(Map.of(alive, Liveness.ALIVE), Map.of(dead, Liveness.DEAD));
                assertThat(testSchema.queryColumn("select id from SCHEMA.locker_session"))
                        .contains(dead);
            }
        }

        @Test
        void tablesAreCreatedInAnExistingSchema() {
            testSchema.run("create schema SCHEMA");
            try (User user = new User("grant usage, create on schema SCHEMA to %1$s");
                    StoreBackend store = PostgresTestSchema.open(user.address(), TIMEOUT)) {
                use(store);
                testSchema.run("drop owned by " + user.name + " cascade");
            }
        }

        /** A user of the database with some rights. */
        private final class User implements AutoCloseable {
            private final String name = testSchema.schema() + "_user";

            User(String rights) {
                testSchema.run("create role " + name + " login");
                if (!rights.isEmpty()) {
                    testSchema.run(String.format(rights, name));
                }
            }

            String address() {
                return testSchema.address().replace("postgres@", name + "@");
            }

            @Override
            public void close() {
                testSchema.run("drop owned by " + name + " cascade", "drop role " + name);
            }
        }
    }

    @Test
    void aBackendDeclaresExactlyItsCapabilities() {
        try (StoreBackend store = testSchema.open();
                StoreBackend deaf = PostgresTestSchema.open(testSchema.address("listen=false"), TIMEOUT)) {
            PostgresTestSchema.requirePush(store.capabilities());
            assertThat(store.capabilities().can())
                    .containsExactlyInAnyOrder(
                            Capability.FENCED,
                            Capability.FIFO,
                            Capability.SHARED,
                            Capability.PUSH,
                            Capability.STORE_TIME,
                            Capability.DURABLE);
            assertThat(store.capabilities().lookAgain()).isEqualTo(Duration.ofMillis(500));
            assertThat(deaf.capabilities().has(Capability.PUSH)).isFalse();
            assertThat(deaf.capabilities().lookAgain()).isEqualTo(Duration.ofMillis(100));
        }
    }
}

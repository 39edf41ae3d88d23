package io.locker.testsupport.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testsupport.programs.Failure.Symptom;
import io.locker.testsupport.programs.Program.Script;
import io.locker.testsupport.programs.Step.Kind;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run notices each kind of fault. Client 0 inspects the locks, and the others run the threads. */
@Tag("ci")
final class ProgramRunTest {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Chain LOCK = Chain.of(Step.of(Kind.LOCK, "0lock"));
    private static final Program RIVALS =
            new Program(0, Set.of(Feature.REPEAT), List.of(new Script(1, List.of(LOCK)), new Script(2, List.of(LOCK))));

    private final String address = "memory:" + UUID.randomUUID();

    /** Runs before each call of a client to its store, and may change the arguments. */
    private interface Fault {
        void before(String client, String method, Object[] arguments) throws Exception;
    }

    private Failure failure(Program program, Fault fault) throws InterruptedException {
        try (Clients clients = new Clients(options -> open(options, fault))) {
            return ProgramRun.run(program, clients, PATIENCE).orElseThrow();
        }
    }

    private Locker open(LockerOptions options, Fault fault) {
        Backend real = new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), options.requestTimeout(), options.time()));
        Object faulty = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (proxy, method, arguments) -> {
                    fault.before(options.holder(), method.getName(), arguments);
                    return method.invoke(real, arguments);
                });
        return Locker.using((StoreBackend) faulty, options);
    }

    @Test
    void aCallerThatIsNeverServedHangsEvenWhileOthersRepeat() throws InterruptedException {
        CompletableFuture<Boolean> judged = new CompletableFuture<>();

        Failure failure = failure(RIVALS, (client, method, arguments) -> {
            if (client.equals("client-2") && method.equals("compareAndSet")) {
                judged.join();
            }
        });
        judged.complete(true);

        assertThat(failure.symptom()).isEqualTo(Symptom.HANG);
        assertThat(failure.scene()).contains("thread 1 waits for LOCK(0lock)");
    }

    @Test
    void aCallerThatIsServedOnlyWhenTheOthersStopIsStarved() throws InterruptedException {
        CompletableFuture<Thread> favourite = new CompletableFuture<>();

        Failure failure = failure(RIVALS, (client, method, arguments) -> {
            if (client.equals("client-1") && method.equals("compareAndSet")) {
                favourite.complete(Thread.currentThread());
            } else if (client.equals("client-2") && method.equals("compareAndSet")) {
                favourite.get().join();
            }
        });

        assertThat(failure.symptom()).isEqualTo(Symptom.STARVATION);
    }

    @Test
    void clientsThatDoNotShareTheirLocksConflict() throws InterruptedException {
        List<Chain> chains = Collections.nCopies(100, LOCK);
        Program program = new Program(0, Set.of(Feature.REPEAT), List.of(new Script(1, chains), new Script(2, chains)));
        Optional<Failure> failure = Optional.empty();

        try (Clients clients = new Clients(options -> Locker.open("memory:", options))) {
            for (int run = 0; run < 1_000 && failure.isEmpty(); run++) {
                failure = ProgramRun.run(program, clients, Duration.ofMinutes(1));
            }
        }

        assertThat(failure.map(Failure::symptom)).contains(Symptom.CONFLICT);
    }

    @Test
    void aLockThatIsStillHeldAtTheEndIsALeftover() throws InterruptedException {
        try (Locker other = Locker.open(address, LockerOptions.defaults().withLease(Clients.LEASE))) {
            assertThat(other.lock("taken").tryAcquire()).isPresent();

            Failure failure = failure(RIVALS, (client, method, arguments) -> {
                if (client.equals("client-0") && method.equals("read")) {
                    arguments[0] = new LockName("taken");
                }
            });

            assertThat(failure.symptom()).isEqualTo(Symptom.LEFTOVER);
        }
    }

    @Test
    void aCallThatThrowsFailsTheRun() throws InterruptedException {
        Script noPermits = new Script(1, List.of(Chain.of(Step.of(Kind.SEMAPHORE, "0semaphore"))));

        Failure failure = failure(new Program(0, Set.of(), List.of(noPermits)), (client, method, arguments) -> {});

        assertThat(failure.symptom()).isEqualTo(Symptom.EXCEPTION);
        assertThat(failure.cause()).isInstanceOf(IllegalArgumentException.class);
    }
}

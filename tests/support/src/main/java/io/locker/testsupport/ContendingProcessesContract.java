package io.locker.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testkit.process.LockTakerProcess;
import io.locker.testkit.resource.FencedFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes contend for one lock, before and after one holder is frozen beyond its lease and another is killed.
 * Their holds must not overlap, tokens must rise, and the store must end up empty.
 */
public abstract class ContendingProcessesContract {
    private static final String NAME = "contended";

    /** Long enough that a busy machine does not end a hold. The test waits for it twice. */
    private static final Duration LEASE = Duration.ofSeconds(12);

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<LockTakerProcess> started = new ArrayList<>();

    /** Constructor for subclasses to call. */
    protected ContendingProcessesContract() {}

    /**
     * Returns the address of a store that no other test uses.
     *
     * @return the same address for each call
     */
    protected abstract String address();

    /**
     * Reads the store without a client of Locker.
     *
     * @return the keys of all locks and sessions
     */
    protected abstract List<String> leftovers();

    @AfterEach
    final void stopProcesses() {
        started.forEach(LockTakerProcess::close);
    }

    @Test
    final void holdsNeverOverlapWhenProcessesAreFrozenOrKilled(@TempDir Path folder) throws Exception {
        Path resource = folder.resolve("resource");
        LockTakerProcess frozen = start("frozen");
        LockTakerProcess killed = start("killed");
        LockTakerProcess survivor = start("survivor");
        contend(List.of(frozen, killed, survivor), resource);

        holdAndWrite(frozen, resource);
        frozen.freeze();
        holdAndWrite(killed, resource);
        frozen.thaw();
        frozen.ask("check " + NAME, "invalid");
        frozen.ask("release " + NAME, "already-lost");
        killed.kill();
        LockTakerProcess replacement = start("replacement");
        holdAndWrite(survivor, resource);
        survivor.ask("release " + NAME, "released");
        contend(List.of(frozen, replacement, survivor), resource);
        List.of(frozen, replacement, survivor).forEach(LockTakerProcess::quit);

        try (FencedFile file = new FencedFile(resource)) {
            assertThat(MutualExclusion.atResource(file.accesses())).isEmpty();
            // A single write has no end, so it would seem to overlap with the next hold.
            assertThat(MutualExclusion.withoutOverlap(file.accesses().stream()
                            .filter(access -> access.kind() != ResourceAccess.Kind.WRITE)
                            .toList()))
                    .isEmpty();
        }
        Await.until(PATIENCE, "the store is empty", () -> leftovers().isEmpty());
    }

    private LockTakerProcess start(String holder) {
        LockTakerProcess process = LockTakerProcess.start(address(), holder, LEASE);
        started.add(process);
        return process;
    }

    private static void holdAndWrite(LockTakerProcess process, Path resource) {
        process.ask("acquire " + NAME + " " + PATIENCE.toMillis(), "held");
        process.ask("write " + NAME + " " + resource, "accepted");
    }

    /** Lets two threads of each process take turns for two seconds. */
    private static void contend(List<LockTakerProcess> processes, Path resource) throws Exception {
        processes.forEach(process -> process.await("ready"));
        String command = "hammer " + NAME + " 2000 2 " + resource + " " + resource + "-holds";
        List<Callable<LockTakerProcess.Line>> turns = processes.stream()
                .<Callable<LockTakerProcess.Line>>map(process -> () -> process.ask(command, "hammered"))
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<LockTakerProcess.Line> done : threads.invokeAll(turns)) {
                System.out.println(
                        "A process has taken its turns. said=" + done.get().text());
            }
        } finally {
            threads.shutdown();
        }
    }
}

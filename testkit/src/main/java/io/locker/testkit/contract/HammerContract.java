package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.check.FairShare;
import io.locker.testkit.check.FifoOrder;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ObservedHold;
import io.locker.testkit.check.TokenOrder;
import io.locker.testkit.process.LockTakerProcess;
import io.locker.testkit.resource.FencedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Many processes with many threads on one lock, for a while, and what the checkers say about it afterwards. */
abstract class HammerContract extends ContractPart {
    private static final int PROCESSES = 4;
    private static final int THREADS = 4;
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final List<LockTakerProcess> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void needsManyWrites() {
        fixture().requiresManyWrites();
    }

    @AfterEach
    void stopAll() {
        started.forEach(LockTakerProcess::close);
    }

    @Test
    @Timeout(120)
    @DetectsKnownFault({"U2", "U5", "C5", "C7", "B4"})
    @Tag("ci")
    void manyProcessesTakeTurnsForAWhile(TestReporter reporter) throws Exception {
        hammer(reporter, A_WHILE, false);
    }

    @Test
    @Tag("slow")
    @Timeout(300)
    @DetectsKnownFault({"U2", "U5", "C5", "C7", "B4"})
    void manyProcessesTakeTurnsForLonger(TestReporter reporter) throws Exception {
        hammer(reporter, Duration.ofSeconds(20), false);
    }

    @Test
    @Tag("ci")
    @Timeout(120)
    @DetectsKnownFault("C5")
    void ticketsOfManyProcessesAreServedInOrder(TestReporter reporter) throws Exception {
        hammer(reporter, A_WHILE, true);
    }

    private void hammer(TestReporter reporter, Duration length, boolean byTicket) throws IOException {
        String address = fixture().address();
        for (int i = 0; i < PROCESSES; i++) {
            started.add(LockTakerProcess.start(address, "p" + i, ContractFixture.LONG_LEASE));
        }
        started.forEach(process -> process.await("ready", Duration.ofSeconds(60)));
        warmUp();
        for (int i = 0; i < PROCESSES; i++) {
            started.get(i)
                    .tell("hammer " + fixture().name() + " " + length.toMillis() + " " + THREADS + " " + resource()
                            + " " + records(i) + (byTicket ? " ticket" : ""));
        }
        for (LockTakerProcess process : started) {
            process.await("hammered", length.plusSeconds(60));
            process.quit();
        }
        check(reporter, byTicket);
    }

    /**
     * Lets each process take a lock once, so that no first claim is late because its session is opened and classes are
     * loaded: whoever holds the lock hands it on until the claim has reached the queue.
     */
    private void warmUp() {
        started.forEach(process -> process.tell("acquire " + warm(process) + " " + Await.EVENTUALLY.toMillis()));
        started.forEach(process -> process.await("held " + warm(process), Duration.ofSeconds(60)));
        started.forEach(process -> process.ask("release " + warm(process), "released"));
    }

    private String warm(LockTakerProcess process) {
        return fixture().name() + "/warm-" + started.indexOf(process);
    }

    private Path resource() {
        return folder.resolve("resource");
    }

    private Path records(int process) {
        return folder.resolve("records-" + process);
    }

    private void check(TestReporter reporter, boolean byTicket) throws IOException {
        List<ObservedHold> holds = new ArrayList<>();
        List<String> who = new ArrayList<>();
        for (int i = 0; i < PROCESSES; i++) {
            Files.readAllLines(records(i)).stream().map(ObservedHold::decode).forEach(holds::add);
            for (int thread = 0; thread < THREADS; thread++) {
                who.add("p" + i + "/" + thread);
            }
        }
        reporter.publishEntry(
                Map.of("holds", Integer.toString(holds.size()), "overtaken", Integer.toString(FifoOrder.worst(holds))));
        try (FencedFile resource = new FencedFile(resource())) {
            assertThat(resource.accesses()).hasSize(2 * holds.size());
            assertThat(MutualExclusion.withoutOverlap(resource.accesses())).isEmpty();
        }
        assertThat(MutualExclusion.inTime(holds)).isEmpty();
        assertThat(TokenOrder.check(holds)).isEmpty();
        List<String> starved = FairShare.check(holds, who, 0.1);
        if (!starved.isEmpty()) {
            // A thread that gets no processor has too small a share too.
            throw new Await.OutOfTime("A caller acquired the lock too rarely. starved=" + starved, null);
        }
        checkOrder(holds, byTicket);
    }

    /**
     * Only a ticket shows when its claim joined the queue. How many holds pass before that depends on the machine, so
     * Locker's simulation bounds the time until a claim is queued.
     */
    private void checkOrder(List<ObservedHold> holds, boolean byTicket) {
        if (byTicket) {
            assertThat(FifoOrder.check(holds, 0)).isEmpty();
        }
    }
}

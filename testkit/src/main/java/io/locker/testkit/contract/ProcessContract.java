package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testkit.process.LockTakerProcess;
import io.locker.testkit.resource.FencedFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes: killed, frozen, and gone. */
abstract class ProcessContract extends ContractPart {
    private final List<LockTakerProcess> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    @AfterEach
    void stopAll() {
        started.forEach(LockTakerProcess::close);
    }

    private LockTakerProcess process(String holder, Duration lease) {
        LockTakerProcess process = LockTakerProcess.start(fixture().address(), holder, lease);
        started.add(process);
        process.await("ready");
        return process;
    }

    private String resource() {
        return folder.resolve("resource").toString();
    }

    private void hold(LockTakerProcess process) {
        process.ask(
                "acquire " + fixture().name() + " 20000", "held " + fixture().name());
    }

    private void queueUp(LockTakerProcess process) {
        process.ask(
                "acquire " + fixture().name() + " 60000", "waiting " + fixture().name());
        LockSubject.Client looks = fixture().client("looks");
        fixture().awaitWaiters(looks, 1);
        looks.locker().close();
    }

    @Test
    @Tag("ci")
    void twoProcessesTakeTurns() {
        LockTakerProcess one = process("one", ContractFixture.LONG_LEASE);
        LockTakerProcess other = process("other", ContractFixture.LONG_LEASE);
        hold(one);

        other.ask("attempt " + fixture().name(), "taken");
        queueUp(other);
        one.ask("release " + fixture().name(), "released");

        long later = other.await("held " + fixture().name()).token();
        assertThat(later).isGreaterThan(one.await("held " + fixture().name()).token());
        other.quit();
        one.quit();
    }

    @Test
    @DetectsKnownFault({"U17", "C9"})
    @RunsOnEveryBackend
    void aKilledHolderIsReplacedSoon() {
        Duration recovery = recovery();
        LockTakerProcess victim = process("victim", SHORT_LEASE.multipliedBy(3));
        LockTakerProcess next = process("next", ContractFixture.LONG_LEASE);
        hold(victim);
        queueUp(next);
        fixture().leavesSomethingToClear();

        victim.kill();
        long killed = System.nanoTime();

        next.await("held " + fixture().name());
        try {
            Await.inTime(killed, recovery, "from the kill to the next grant");
        } finally {
            next.ask("release " + fixture().name(), "released");
            next.quit();
        }
    }

    /** A backend that detects a crash does so long before the last heartbeat of the victim runs out. */
    private Duration recovery() {
        LockSubject.Client asks = fixture().client("asks");
        boolean atOnce = asks.locker().capabilities().has(Capability.CRASH_DETECTION);
        asks.locker().close();
        return atOnce ? SHORT_LEASE : SHORT_LEASE.multipliedBy(3).plus(GRACE);
    }

    @Test
    @DetectsKnownFault({"C3", "U12"})
    void killedWaitersDoNotHoldUpTheLiving() {
        LockTakerProcess holder = process("holder", ContractFixture.LONG_LEASE);
        hold(holder);
        LockTakerProcess dead = process("dead", SHORT_LEASE);
        queueUp(dead);
        LockTakerProcess living = process("living", ContractFixture.LONG_LEASE);
        living.ask(
                "acquire " + fixture().name() + " 60000", "waiting " + fixture().name());
        LockSubject.Client looks = fixture().client("looks");
        fixture().awaitWaiters(looks, 2);
        fixture().leavesSomethingToClear();
        dead.kill();

        holder.ask("release " + fixture().name(), "released");

        living.await("held " + fixture().name(), SHORT_LEASE.plus(GRACE));
        living.ask("release " + fixture().name(), "released");
        living.quit();
        holder.quit();
    }

    @Test
    @DetectsKnownFault({"A2", "A9", "A10", "U1", "U5"})
    @RunsOnEveryBackend
    void aFrozenHolderIsToldAndItsWriteIsRefused() {
        LockTakerProcess frozen = process("frozen", SHORT_LEASE);
        LockTakerProcess next = process("next", ContractFixture.LONG_LEASE);
        hold(frozen);
        frozen.ask("write " + fixture().name() + " " + resource(), "accepted");
        queueUp(next);

        fixture().freeze(frozen);
        Await.letPass(SHORT_LEASE.dividedBy(2)); // a shorter pause is not blamed for a loss
        next.await("held " + fixture().name());
        next.ask("write " + fixture().name() + " " + resource(), "accepted");
        frozen.thaw();

        frozen.ask("check " + fixture().name(), "invalid");
        frozen.ask("write " + fixture().name() + " " + resource(), "refused");
        String loss = frozen.await("lost " + fixture().name()).text();
        if (loss.endsWith("BACKEND_DOWN")) {
            throw new Await.OutOfTime("A heartbeat failed before the freeze. loss=" + loss, null);
        }
        assertThat(loss).endsWith("PAUSED");
        frozen.ask("release " + fixture().name(), "already-lost");
        next.ask("check " + fixture().name(), "valid");
        assertThat(MutualExclusion.atResource(accesses())).isEmpty();
        next.quit();
        frozen.quit();
    }

    @Test
    @DetectsKnownFault("C4")
    void aShortFreezeLosesNothing() {
        LockTakerProcess frozen = process("frozen", ContractFixture.LONG_LEASE);
        hold(frozen);

        fixture().freeze(frozen);
        Await.letPass(Duration.ofMillis(500));
        frozen.thaw();

        frozen.ask("check " + fixture().name(), "valid");
        frozen.ask("release " + fixture().name(), "released");
        frozen.quit();
    }

    @Test
    @DetectsKnownFault({"B1", "B3", "U2"})
    void tokensKeepRisingAfterEveryProcessWasKilled() {
        fixture().requires(Capability.DURABLE);
        fixture().leavesSomethingToClear();
        long before = 0;
        for (int round = 0; round < 3; round++) {
            LockTakerProcess process = process("round-" + round, SHORT_LEASE);
            hold(process);
            long token = process.await("held " + fixture().name()).token();
            assertThat(token).isGreaterThan(before);
            before = token;
            process.kill();
        }
    }

    @Test
    @DetectsKnownFault({"H2", "C6"})
    void processesThatExitNormallyLeaveNothing() {
        LockTakerProcess one = process("one", ContractFixture.LONG_LEASE);
        LockTakerProcess other = process("other", ContractFixture.LONG_LEASE);
        hold(one);
        queueUp(other);

        one.quit();
        other.await("held " + fixture().name());
        other.quit();

        fixture().awaitNothingLeft();
    }

    private List<ResourceAccess> accesses() {
        try (FencedFile file = new FencedFile(Path.of(resource()))) {
            return file.accesses();
        }
    }
}

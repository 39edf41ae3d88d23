package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.process.LockTakerProcess;
import io.locker.testkit.resource.MappedTokenRegister;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that takes a kept lock at full speed, and is disturbed at whatever point it has reached. */
abstract class KeptLockProcessContract extends ContractPart {
    private static final Duration WATCHED = Duration.ofMillis(100);

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void aBusyKeeperMakesWayAndGoesOnAfterwards() throws Exception {
        interruptOften(20, keeper -> {}, keeper -> {});
    }

    @Test
    @Tag("slow")
    void aKeeperThatWasFrozenHasNoValidHoldBesideItsSuccessor() throws Exception {
        assumeFalse(
                fixture().address().startsWith("file:"),
                "A process that is frozen during a write would block the whole database.");
        interruptOften(5, LockTakerProcess::freeze, LockTakerProcess::thaw);
    }

    @Test
    @Tag("slow")
    void theSuccessorOfAKilledKeeperHasAGreaterToken() throws Exception {
        try (LockTakerProcess keeper = keeper()) {
            DistributedLock lock = lockOf(fixture().client("next"));
            MappedTokenRegister shared = letKeep(keeper, lock, folder.resolve("token"));

            keeper.kill();

            try (Hold next = lock.acquire(within(Await.EVENTUALLY))) {
                assertThat(next.token().value()).isGreaterThan(shared.greatest());
            }
        }
    }

    private LockTakerProcess keeper() {
        fixture().requires(Capability.FIFO, Capability.PUSH);
        fixture().leavesSomethingToClear();
        return LockTakerProcess.startKeeping(fixture().address(), "keeper", SHORT_LEASE);
    }

    private static MappedTokenRegister letKeep(LockTakerProcess keeper, DistributedLock lock, Path file) {
        MappedTokenRegister shared = new MappedTokenRegister(file);
        keeper.ask("loop " + lock.name().value() + " " + file, "looping");
        Await.until("the lock is kept", () -> lock.inspect().holders().stream().anyMatch(LockInfo.Holder::isKept));
        return shared;
    }

    /** Each round has a lock of its own, because a client does not keep one that was just recalled. */
    private void interruptOften(int rounds, Consumer<LockTakerProcess> before, Consumer<LockTakerProcess> whileHeld)
            throws InterruptedException {
        try (LockTakerProcess keeper = keeper()) {
            LockSubject.Client other = fixture().client("next");
            for (int round = 0; round < rounds; round++) {
                DistributedLock lock = other.locker().lock(fixture().name() + "/" + round);
                MappedTokenRegister shared = letKeep(keeper, lock, folder.resolve("token-" + round));

                before.accept(keeper);
                Hold next = lock.acquire(within(Await.EVENTUALLY));
                long token = next.token().value();
                assertThat(shared.raiseTo(token))
                        .as("the token is the greatest")
                        .isTrue();
                whileHeld.accept(keeper);
                Await.always(WATCHED, "the keeper does not use the lock", () -> shared.greatest() == token);
                next.close();

                Await.until("the keeper resumes", () -> shared.greatest() > token);
                assertThat(keeper.ask("stop " + lock.name().value(), "stopped").text())
                        .endsWith(" clean");
            }
            keeper.quit();
        }
    }
}

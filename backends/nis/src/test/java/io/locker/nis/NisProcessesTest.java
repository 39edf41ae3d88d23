package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.process.LockTakerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that contend for a lock in a real NIS domain, and are killed and frozen. */
@Tag("slow")
class NisProcessesTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(8);

    private final List<LockTakerProcess> takers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void endProcesses() {
        takers.forEach(LockTakerProcess::close);
    }

    private LockTakerProcess start(NisTestDomain domain, Duration lease) {
        LockTakerProcess taker = LockTakerProcess.start(domain.address(), "taker" + takers.size(), lease);
        takers.add(taker);
        taker.await("ready", LONG);
        return taker;
    }

    @Test
    void fourProcessesHaveOneWinnerInEachOfFiftyRounds() throws IOException {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            for (int i = 0; i < 4; i++) {
                start(domain, LONG);
            }
            List<Long> tokens = new ArrayList<>();
            long began = System.nanoTime();
            for (int round = 0; round < 50; round++) {
                tokens.add(contend());
            }
            System.out.println("rounds=50 millis=" + (System.nanoTime() - began) / 1_000_000);

            assertThat(tokens).isSorted().doesNotHaveDuplicates();
        }
    }

    /** All try at once, and the one winner releases when all have their answer. Returns its token. */
    private long contend() {
        Collections.rotate(takers, 1);
        List<CompletableFuture<LockTakerProcess.Line>> attempts = takers.stream()
                .map(taker -> CompletableFuture.supplyAsync(
                        () -> taker.ask("attempt orders", ""), task -> new Thread(task).start()))
                .toList();
        List<LockTakerProcess.Line> answers =
                attempts.stream().map(CompletableFuture::join).toList();
        List<String> args =
                answers.stream().map(line -> line.text().split(" ", 2)[0]).toList();
        assertThat(args).as("%s", answers).containsExactlyInAnyOrder("held", "taken", "taken", "taken");
        takers.get(args.indexOf("held")).ask("release orders", "released");
        return answers.get(args.indexOf("held")).token();
    }

    @Test
    void aKilledHolderIsReplaced() throws IOException {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            LockTakerProcess waiter = start(domain, LONG);
            LockTakerProcess holder = start(domain, SHORT);
            long token = holder.ask("attempt orders", "held").token();
            waiter.ask("acquire orders 120000", "waiting");

            holder.kill();

            assertThat(waiter.await("held", LONG).token()).isGreaterThan(token);
        }
    }

    @Test
    void aFrozenHolderCanNeitherWriteNorReleaseLate() throws IOException {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            String write = "write orders " + folder.resolve("resource");
            LockTakerProcess waiter = start(domain, LONG);
            LockTakerProcess holder = start(domain, SHORT);
            holder.ask("attempt orders", "held");
            holder.freeze();
            waiter.tell("acquire orders 120000");
            waiter.await("held", LONG);
            waiter.ask(write, "accepted");

            holder.thaw();

            holder.ask(write, "refused");
            holder.ask("release orders", "already-lost");
            holder.ask("attempt orders", "taken");
            waiter.ask("release orders", "released");
        }
    }
}

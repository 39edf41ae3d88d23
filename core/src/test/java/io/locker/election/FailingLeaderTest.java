package io.locker.election;

import static io.locker.election.ElectionScene.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.CandidateStatus;
import io.locker.api.Election;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A candidate whose body throws. */
class FailingLeaderTest {
    private static final Optional<Throwable> FAILURE = Optional.of(new IllegalStateException("planted"));

    @AutoClose
    private final ElectionScene scene = new ElectionScene();

    private final Locker client = scene.client();
    private final Election election = client.election("billing");
    private final LeadHistory history = new LeadHistory(
            new LockElection.Settings(scene.time, Duration.ofMillis(200), ElectionScene.LEASE, ElectionScene.LEASE));

    private CandidateStatus status() {
        return client.candidates().get(0);
    }

    private List<Long> pausesAfterFailures(int count) {
        return Stream.generate(() -> history.ended(FAILURE).toMillis())
                .limit(count)
                .toList();
    }

    @Test
    void thePauseDoublesUpToHalfAMinute() {
        assertThat(pausesAfterFailures(8)).containsExactly(200L, 1000L, 2000L, 4000L, 8000L, 16_000L, 30_000L, 30_000L);
    }

    @Test
    void aGoodLeadOrAQuietMinuteEndsTheBackOff() {
        pausesAfterFailures(3);
        history.ended(Optional.empty());
        assertThat(pausesAfterFailures(2)).containsExactly(200L, 1000L);

        scene.pass(Duration.ofSeconds(60));
        assertThat(pausesAfterFailures(1)).containsExactly(2000L);
        scene.pass(Duration.ofSeconds(62));
        assertThat(pausesAfterFailures(1)).containsExactly(200L);
    }

    @Test
    void aLeaderThatKeepsFailingBacksOffAndSaysSo() {
        Candidate candidate = election.join("one", lead -> {
            throw new IllegalStateException("planted");
        });
        long start = scene.time.nanos();
        await("six leads have failed", () -> {
            scene.time.advance(Duration.ofMillis(20));
            return status().failedLeads() >= 6;
        });

        assertThat(Duration.ofNanos(scene.time.nanos() - start)).isGreaterThan(Duration.ofSeconds(1 + 2 + 4 + 8));
        assertThat(status().failing()).isTrue();
        assertThat(status().lastFailure().orElseThrow()).hasMessage("planted");
        scene.meanwhile(candidate::close);
        assertThat(client.candidates()).isEmpty();
    }

    @Test
    void anExceptionAfterTheEndOfTheLeadIsNoFailure() {
        election.join("one", lead -> {
            if (status().leads() == 1) {
                lead.resign();
                throw new IllegalStateException("planted");
            }
            new CountDownLatch(1).await();
        });
        await("the candidate leads again", () -> {
            scene.time.advance(Duration.ofMillis(20));
            return status().leads() == 2;
        });

        assertThat(status().failedLeads()).isZero();
        assertThat(status().failing()).isFalse();
    }
}

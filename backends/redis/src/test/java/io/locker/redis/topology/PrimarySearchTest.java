package io.locker.redis.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.redis.topology.PrimarySearch.Answer;
import io.locker.redis.topology.PrimarySearch.Candidate;
import io.locker.redis.topology.PrimarySearch.Failed;
import io.locker.redis.topology.PrimarySearch.Referral;
import io.locker.redis.topology.PrimarySearch.Role;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order of a search and its errors, with nodes that are only numbers. */
final class PrimarySearchTest {
    private final List<Integer> visited = new CopyOnWriteArrayList<>();

    private static HostPort node(int number) {
        return new HostPort("node", number);
    }

    private static Candidate candidate(int number, Role role) {
        return new Candidate(node(number), role);
    }

    private static Answer down(String message) {
        return new Failed(new BackendUnavailableException(message, null), Failure.UNREACHABLE);
    }

    private void search(List<Candidate> candidates, IntFunction<Answer> answers) {
        TimeSource time = TimeSource.system();
        new PrimarySearch(
                        candidates,
                        candidate -> {
                            visited.add(candidate.node().port());
                            return answers.apply(candidate.node().port());
                        },
                        time,
                        time.nanos() + Await.EVENTUALLY.toNanos())
                .run();
    }

    @Test
    void aSlowPrimaryIsVisitedOnceAndAwaitedWhileOthersAreAsked() {
        List<Candidate> six = IntStream.rangeClosed(1, 6)
                .mapToObj(number -> candidate(number, Role.SERVER))
                .toList();
        CompletableFuture<Answer> late = new CompletableFuture<>();

        assertThatThrownBy(() -> search(six, number -> {
                    if (number == 6) {
                        late.complete(down("the primary's answer"));
                    }
                    return number == 2 ? late.join() : new Referral(node(2));
                }))
                .hasMessage("the primary's answer");
        assertThat(visited).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6);
    }

    @Test
    void aSentinelOverrulesTheLastPrimaryAndOtherSentinelsErrors() {
        List<Candidate> candidates =
                List.of(candidate(1, Role.SENTINEL), candidate(2, Role.SENTINEL), candidate(3, Role.REMEMBERED));

        assertThatThrownBy(() -> search(candidates, number -> switch (number) {
                    case 2 -> new Referral(node(4));
                    case 4 -> down("the new primary is down");
                    default -> new Failed(BackendUnavailableException.lasting("refused", null), Failure.REFUSED);
                }))
                .hasMessage("the new primary is down");
    }

    @Test
    void nodesThatReferToEachOtherEndTheSearch() {
        assertThatThrownBy(() -> search(List.of(candidate(1, Role.SERVER)), number -> new Referral(node(3 - number))))
                .hasMessageStartingWith("The nodes redirect to each other");
        assertThat(visited).containsExactly(1, 2);
    }

    @Test
    void aBugReachesTheCallerUnchanged() {
        IllegalStateException bug = new IllegalStateException("planted");

        assertThatThrownBy(() -> search(List.of(candidate(1, Role.SERVER), candidate(2, Role.SERVER)), number -> {
                    throw bug;
                }))
                .isSameAs(bug);
    }
}

package io.locker.testsupport.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Answer;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The contract for a backend's answers to each {@link Question}.
 *
 * <p>An examination fails if the backend claims a question for which no test of the class {@link Plants} a fault. Such
 * a test fails unless it has seen both a finding with a remedy and a control. The control is a sound answer, or, for a
 * question that the backend does not claim, one that is not checked.
 */
public abstract class HealthContract {
    private final List<Checkup> seen = new CopyOnWriteArrayList<>();

    @RegisterExtension
    final AfterTestExecutionCallback verdict = context -> {
        Plants plants = context.getRequiredTestMethod().getAnnotation(Plants.class);
        if (plants != null && context.getExecutionException().isEmpty()) {
            Stream.of(plants.value()).forEach(this::assertFaultAndControl);
        }
    };

    /** Creates the contract. */
    protected HealthContract() {}

    /**
     * Examines a store.
     *
     * @param address the store's address
     * @return the results
     */
    protected final Examination examine(String address) {
        Checkup checkup = check(address);
        return new Examination(checkup.results(), checkup.isSetUp());
    }

    /**
     * Examines a store until a question has the expected answer, because members take time to notice each other.
     *
     * @param address the store's address
     * @param question the question
     * @param expected the outcome to wait for
     * @return the observations of a sound answer, or the detail of another
     */
    protected final String awaitAnswer(String address, Question question, Status expected) {
        List<Object> outcomes = new CopyOnWriteArrayList<>();
        try {
            Await.until(Await.EVENTUALLY, question + " is " + expected, () -> {
                try {
                    Answer answer = check(address).answer(question);
                    outcomes.add(answer);
                    return answer.status() == expected;
                } catch (BackendUnavailableException e) {
                    outcomes.add(e.toString());
                    return false;
                }
            });
        } catch (AssertionError e) {
            e.addSuppressed(new Exception("The examinations had other outcomes. outcomes=" + Set.copyOf(outcomes)));
            throw e;
        }
        Checkup last = seen.get(seen.size() - 1);
        return expected == Status.SOUND
                ? String.join(" ", last.observations(question))
                : last.answer(question).detail();
    }

    private Checkup check(String address) {
        BackendUri uri = BackendUri.parse(address);
        Checkup checkup = new Checkup(Clock.systemUTC());
        BackendProviderLookup.forScheme(uri).examine(new OpenRequest(uri, Await.SOON, TimeSource.system()), checkup);
        observe(checkup);
        if (!uri.scheme().matches("file|jdbc")) {
            assertThat(connections(checkup))
                    .as("a connection is said to be encrypted or not")
                    .allMatch(detail -> detail.matches(".* encrypted=(true|false)"));
        }
        return checkup;
    }

    /**
     * Examines a store that accepts the login.
     *
     * @param address the store's address
     * @return whether the examination calls its connection encrypted
     */
    protected final boolean isEncrypted(String address) {
        return connections(check(address)).findFirst().orElseThrow().endsWith(" encrypted=true");
    }

    private static Stream<String> connections(Checkup checkup) {
        return checkup.results().stream()
                .filter(result -> result.check() == Check.CONNECTION && result.status() == Status.SOUND)
                .map(Checkup.Result::detail);
    }

    /**
     * Submits a checkup that the test has made by itself.
     *
     * @param checkup the complete checkup
     */
    protected final void observe(Checkup checkup) {
        List<Question> planted = Stream.of(getClass().getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Test.class) && method.isAnnotationPresent(Plants.class))
                .flatMap(method -> Stream.of(method.getAnnotation(Plants.class).value()))
                .toList();
        assertThat(checkup.claims()).as("each claim has a planted fault").isSubsetOf(planted);
        seen.add(checkup);
    }

    final void assertFaultAndControl(Question question) {
        boolean isClaimed = seen.stream().anyMatch(checkup -> checkup.claims().contains(question));
        List<Answer> answers =
                seen.stream().map(checkup -> checkup.answer(question)).toList();
        assertThat(answers)
                .as("the planted fault is a finding with a remedy")
                .anyMatch(answer ->
                        answer.status() == Status.FINDING && !answer.fix().isBlank());
        assertThat(answers)
                .as("the control passes")
                .anyMatch(answer -> answer.status() == (isClaimed ? Status.SOUND : Status.NOT_CHECKED));
    }
}

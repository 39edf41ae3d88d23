package io.locker.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.demo.DemoEvent.Facts;
import io.locker.cli.demo.DemoEvent.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is said at the end of an act. */
final class ActOutcomeTest {
    private static final List<DemoEvent> RECORDED = EventFile.read(Path.of("../docs/demo.jsonl"));

    private static List<DemoEvent> recorded(Act act) {
        return RECORDED.stream().filter(event -> event.act() == act).toList();
    }

    private static DemoEvent with(DemoEvent event, Facts facts) {
        return new DemoEvent(event.act(), event.atMillis(), event.who(), event.kind(), facts);
    }

    @ParameterizedTest
    @EnumSource
    void isAsExpectedInTheRecordedRun(Act act) {
        assertThat(ActOutcome.of(recorded(act)).expected()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.INCLUDE,
            names = {"NO_LOCK", "LEASE"})
    void isUnexpectedIfAnUnprotectedRunDamagesNothing(Act act) {
        List<DemoEvent> lucky = recorded(act).stream()
                .map(event -> with(
                        event,
                        new Facts(event.facts().token(), "", event.facts().bags(), 0)))
                .toList();
        assertThat(ActOutcome.of(lucky).expected()).isFalse();
        assertThat(ActOutcome.of(lucky).text()).startsWith("0 of ").contains("not the expected outcome");
    }

    @Test
    void isUnexpectedIfTheLateWriteWasNotRefused() {
        List<DemoEvent> taken = recorded(Act.TOKEN).stream()
                .filter(event -> event.kind() != Kind.REFUSED)
                .toList();
        assertThat(ActOutcome.of(taken).expected()).isFalse();
    }

    @Test
    void isUnexpectedIfALaterGrantHasTheLowerToken() {
        List<DemoEvent> falling = recorded(Act.TOKEN).stream()
                .map(event -> event.kind() == Kind.GRANTED && event.who().equals("Bob")
                        ? with(event, Facts.ofToken("1"))
                        : event)
                .toList();
        assertThat(ActOutcome.of(falling).expected()).isFalse();
    }
}

package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockInfo.GrantInfo;
import io.locker.api.LockInfo.Holder;
import io.locker.api.LockInfo.Share;
import io.locker.api.LockInfo.Waiter;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class LockOutputTest {
    private static final Share ALL = new Share(LockMode.EXCLUSIVE, 0);
    private static final FencingToken GREAT = new FencingToken(1838546992279552001L);

    private static final LockInfo HELD = new LockInfo(
            new LockName("orders/42"),
            0,
            List.of(new Holder("web-2:811", "s1", "cron", ALL, grant(Duration.ofSeconds(12), false))),
            List.of(new Waiter("web-3:7", "s2", "", ALL), new Waiter("billing", "s3", "nightly", ALL)),
            Optional.of(new AttachedValue("a \"b\"\u001b[2J\n\ud800\u2028", Duration.ofMillis(1500))),
            false,
            false);

    private static final LockInfo PERMITS = new LockInfo(
            new LockName("gpu"),
            4,
            List.of(new Holder("a:1", "s1", "", new Share(LockMode.SHARED, 2), grant(Duration.ofMillis(5), true))),
            List.of(new Waiter("b:2", "s2", "", new Share(LockMode.SHARED, 1))),
            Optional.empty(),
            false,
            false);

    private static final LockInfo FREE =
            new LockInfo(new LockName("ö"), 0, List.of(), List.of(), Optional.empty(), false, false);

    private static LockStatus alive(LockInfo info) {
        return new LockStatus(info, Map.of("s1", Liveness.ALIVE, "s2", Liveness.ALIVE, "s3", Liveness.ALIVE));
    }

    @Test
    void deadAndUncheckedSessionsAreMarked() {
        LockStatus status = new LockStatus(HELD, Map.of("s1", Liveness.DEAD, "s2", Liveness.DEAD));

        assertThat(LockText.line(status)).endsWith(GREAT + ", dead (session ended), 2 waiting (1 dead)");
        assertThat(LockText.page(status))
                .contains(GREAT + ", dead (session ended)\n", "(pid 7), exclusive, dead (session ended)\n")
                .contains("(nightly), exclusive, liveness unknown\n");
        assertThat(LockJson.of(status)).contains("\"kept\":false,\"liveness\":\"dead\"");
    }

    @Test
    void aDeadReaderAmongLiveOnesIsCounted() {
        Share shared = new Share(LockMode.SHARED, 0);
        List<Holder> readers = List.of(
                new Holder("a", "s1", "", shared, grant(Duration.ZERO, false)),
                new Holder("b", "s2", "", shared, grant(Duration.ZERO, false)));
        LockInfo info = new LockInfo(HELD.name(), 0, readers, List.of(), Optional.empty(), false, false);

        assertThat(LockText.line(new LockStatus(info, Map.of("s1", Liveness.ALIVE, "s2", Liveness.DEAD))))
                .endsWith(", 1 of 2 dead");
    }

    @Test
    void bidirectionalControlsAndLineSeparatorsAreNeverPrinted() {
        String text = "a\u202eb\u2066c\u2028d\u2029e" + Character.toString(0xe0041) + "f";
        LockStatus status = alive(new LockInfo(
                new LockName(text),
                0,
                List.of(new Holder(text, "s1", text, ALL, grant(Duration.ZERO, false))),
                List.of(new Waiter(text, "s2", text, ALL)),
                Optional.of(new AttachedValue(text, Duration.ZERO)),
                false,
                false));

        assertThat(LockText.line(status)).matches("\\p{ASCII}+").startsWith("a?b?c?d?e?f  held by a?b?c?d?e?f");
        assertThat(LockText.page(status)).matches("\\p{ASCII}+");
        assertThat(LockJson.of(status))
                .matches("\\p{ASCII}+")
                .contains("a\\u202eb\\u2066c\\u2028d\\u2029e\\udb40\\udc41f");
    }

    private static GrantInfo grant(Duration held, boolean released) {
        return new GrantInfo(GREAT, Optional.of(held), released, false);
    }

    /** What is promised, in a file beside this class; written by hand. */
    private static String golden(String file) {
        try (InputStream in = LockOutputTest.class.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Nested
    class AsJson {

        @Test
        void hasStableFieldsAndTokensAsStrings() {
            assertThat(LockJson.of(alive(HELD))).isEqualTo(golden("held.json"));
            assertThat(LockJson.of(alive(PERMITS))).isEqualTo(golden("permits.json"));
            assertThat(LockJson.of(alive(FREE))).isEqualTo(golden("free.json"));
        }

        @Test
        void saysNullForATimeThatIsNotKnown() {
            GrantInfo grant = new GrantInfo(GREAT, Optional.empty(), false, false);
            Holder holder = new Holder("a", "s", "", ALL, grant);
            LockInfo info =
                    new LockInfo(new LockName("a"), 0, List.of(holder), List.of(), Optional.empty(), false, false);
            assertThat(LockJson.of(alive(info))).contains("\"heldForMillis\":null");
        }
    }

    @Nested
    class AsText {

        @Test
        void isOneLineInAList() {
            assertThat(LockText.line(alive(HELD)))
                    .isEqualTo(
                            "orders/42  held by web-2 (pid 811, cron) for 12 s, token 1838546992279552001, 2 waiting");
            assertThat(LockText.line(alive(FREE))).isEqualTo("ö  free");
        }

        @Test
        void aSingleLockIsShownInDetail() {
            assertThat(LockText.page(alive(HELD))).isEqualTo(golden("held.txt"));
            assertThat(LockText.page(alive(PERMITS))).isEqualTo(golden("permits.txt"));
        }

        @Test
        void onlyAnExclusiveHolderMayStandForASeriesOfHolds() {
            assertThat(LockText.noteOnSeries(HELD)).get().asString().contains("series of holds");
            assertThat(LockText.noteOnSeries(PERMITS)).isEmpty();
        }

        @Test
        void showsALeadersValueWithoutItsInternalHeader() {
            assertThat(pageWithValue("election/1 value " + GREAT + "\nhttp://node-7"))
                    .endsWith("\n  leader's value \"http://node-7\", 2 s old");
            assertThat(pageWithValue("election/1 next 7168\nnode-8"))
                    .endsWith("\n  leadership transferred to \"node-8\", 2 s old");
        }

        @Test
        void doesNotTakeADeadLeadersValueForThatOfTheHolder() {
            assertThat(pageWithValue("election/1 value 7168\nhttp://node-7"))
                    .endsWith("\n  former leader's value \"http://node-7\", 2 s old");
        }

        private static String pageWithValue(String text) {
            AttachedValue value = new AttachedValue(text, Duration.ofSeconds(2));
            return LockText.page(alive(new LockInfo(
                    new LockName("billing"), 0, HELD.holders(), List.of(), Optional.of(value), false, false)));
        }
    }

    @Nested
    class AsChanges {
        private final LockChanges changes = new LockChanges();

        @Test
        void reportsEachAdditionAndRemovalOnce() {
            assertThat(changes.since(List.of(alive(HELD)))).containsExactly(alive(HELD));
            assertThat(changes.since(List.of(alive(HELD)))).isEmpty();
            assertThat(changes.since(List.of(alive(PERMITS))))
                    .extracting(LockText::line)
                    .containsExactly("orders/42  free", LockText.line(alive(PERMITS)));
        }

        @Test
        void reportsTheDeathOfAHolder() {
            LockStatus dead = new LockStatus(HELD, Map.of("s1", Liveness.DEAD));
            assertThat(changes.since(List.of(alive(HELD)))).hasSize(1);
            assertThat(changes.since(List.of(dead))).containsExactly(dead);
        }

        @Test
        void doesNotReportElapsedTimeAsAChange() {
            assertThat(changes.since(List.of(alive(PERMITS)))).hasSize(1);
            Holder later =
                    new Holder("a:1", "s1", "", new Share(LockMode.SHARED, 2), grant(Duration.ofSeconds(9), true));
            LockInfo aged =
                    new LockInfo(PERMITS.name(), 4, List.of(later), PERMITS.waiters(), Optional.empty(), false, false);
            assertThat(changes.since(List.of(alive(aged)))).isEmpty();
        }
    }
}

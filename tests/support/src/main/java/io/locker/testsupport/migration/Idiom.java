package io.locker.testsupport.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Code for another library, its translation to Locker, and the differences that the migration page admits. */
public final class Idiom {
    final String title;
    final Form peer;
    final Form translation;
    final List<String> mappings = new ArrayList<>();
    final List<Difference> differences = new ArrayList<>();

    /**
     * One difference between the outcomes.
     *
     * @param row the first cell of its row under "What behaves differently"
     * @param aspect what differs, as {@link Observation} names it
     * @param peer the outcome with the other library
     * @param locker the outcome with Locker
     * @param situations where it shows
     */
    public record Difference(String row, String aspect, String peer, String locker, List<Situation> situations) {}

    /** Creates an idiom whose forms have the same outcomes. */
    public Idiom(String title, Form peer, Form translation) {
        this.title = title;
        this.peer = peer;
        this.translation = translation;
    }

    /** Names the rows that advise this translation, each by a part of its first cell. */
    public Idiom follows(String... rows) {
        mappings.addAll(List.of(rows));
        return this;
    }

    /** Adds differences, which must then occur. */
    public Idiom except(Difference... admitted) {
        differences.addAll(List.of(admitted));
        return this;
    }

    void assertOnlyAdmittedDifferences(Situation situation, Map<String, String> old, Map<String, String> translated) {
        String what = title + ", " + situation + ": before " + old + ", with Locker " + translated;
        assertThat(old).as(what).containsKey(situation == Situation.BUSY ? "call" : "during");
        Map<String, String> expected = new TreeMap<>(old);
        for (Difference difference : differences) {
            if (difference.situations().contains(situation)) {
                assertThat(old).as(what).containsEntry(difference.aspect(), difference.peer());
                expected.put(difference.aspect(), difference.locker());
            }
        }
        assertThat(translated).as(what).isEqualTo(expected);
    }
}

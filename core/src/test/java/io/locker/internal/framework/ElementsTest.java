package io.locker.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which values have elements, and of which type those are. */
final class ElementsTest {

    interface Page<K, V> extends Iterable<V> {}

    interface Ids extends Page<String, UUID> {}

    interface Signatures {
        <T extends UUID> void ofIds(List<UUID> list, Set<? extends UUID> wildcard, Ids ids);

        <T extends UUID> void ofArraysAndPages(UUID[] array, T[] generic, Page<Long, T> page);
    }

    @Test
    void theTypeOfTheElementsIsFoundThroughGenerics() {
        Type[] types = Stream.of(Signatures.class.getMethods())
                .flatMap(method -> Stream.of(method.getGenericParameterTypes()))
                .toArray(Type[]::new);

        assertThat(Stream.of(types).map(type -> Elements.typeIn(type).orElseThrow()))
                .allMatch(element -> Elements.classOf(element) == UUID.class);
    }

    @Test
    void iterablesAndArraysHaveElementsButAPathHasNone() {
        Path path = Path.of("a", "b");

        assertThat(Elements.of(new int[] {1, 2})).containsExactly(1, 2);
        assertThat(Elements.of(List.of(List.of(1)))).containsExactly(List.of(1));
        assertThat(Elements.of(path)).containsExactly(path);
        assertThat(Elements.of("text")).containsExactly("text");
    }

    @Test
    void aPropertyOfEachElementIsFlattenedAndKeepsNull() {
        assertThat(Elements.map(Arrays.asList("a b", null), text -> ((String) text).split(" ", -1)))
                .containsExactly("a", "b", null);
    }
}

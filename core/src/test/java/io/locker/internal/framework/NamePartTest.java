package io.locker.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NamePartTest {
    static class Customer {}

    /** Prints its target, as a lazy association does. */
    static class LazyCustomer extends Customer {
        @Override
        public String toString() {
            return new Customer().toString();
        }
    }

    record Box(Object content) {}

    /** Keeps JUnit from taking an array for the list of arguments. */
    private static Stream<Box> boxed(Object... values) {
        return Stream.of(values).map(Box::new);
    }

    static Stream<Box> unstableValues() {
        Runnable lambda = () -> {};
        return boxed(
                new Customer(),
                new LazyCustomer(),
                Proxy.newProxyInstance(
                        NamePartTest.class.getClassLoader(),
                        new Class<?>[] {Runnable.class},
                        (proxy, method, arguments) -> method.invoke(new Customer(), arguments)),
                List.of("a", new Customer()),
                Map.of("a", new Object()),
                Optional.of(new LazyCustomer()),
                new Box(new byte[1]),
                new Box(new String[1][1]),
                new Box(lambda),
                new int[1]);
    }

    static Stream<Box> stableValues() {
        return boxed(
                "ann.lee@cafe",
                "java.lang.Object@cafe",
                List.of("Ann.Lee@cafe", "bo@abc.de"),
                new Box("library@12"),
                URI.create("mailto:ann@cafe"),
                new UUID(1, 2),
                7);
    }

    private static String textOf(Box box) throws NoSuchMethodException {
        return NamePart.textOf(box.content, "a/{b}", Runnable.class.getMethod("run"));
    }

    @ParameterizedTest
    @MethodSource("unstableValues")
    void aValueThatPrintsAnIdentityHashIsRefused(Box value) {
        assertThatThrownBy(() -> textOf(value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("no toString()", "Use an id", "template=a/{b}", "Runnable.run");
    }

    @ParameterizedTest
    @MethodSource("stableValues")
    void aValueThatOnlyLooksLikeOneIsAccepted(Box value) throws NoSuchMethodException {
        assertThat(textOf(value)).isEqualTo(value.content.toString());
    }
}

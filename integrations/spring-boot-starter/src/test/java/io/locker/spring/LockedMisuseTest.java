package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.Hold;
import io.locker.spring.method.LockedMethod;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.http.ResponseEntity;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class LockedMisuseTest {
    static class Hidden {
        @Locked("a")
        @SuppressWarnings("UnusedMethod") // the mistake that is to be told
        private void run() {}
    }

    @Locked("a")
    @Retention(RetentionPolicy.RUNTIME)
    @interface Exclusive {}

    @Exclusive
    static class WholeClass {}

    record Order(List<String> lines) {}

    interface Mistakes {
        @Locked(" ")
        void blank();

        @Locked("a/#{#idd}")
        void typo(int id);

        @Locked("a/#{id.length()}")
        void noHash(String id);

        @Locked("'a/' + #id")
        void noBraces(int id);

        @Locked("a/${missing}")
        void placeholder();

        @Locked(value = "a", waitTime = "soon")
        void time();

        @Locked(value = "a", maxHold = "1s", holdAtLeast = "2s")
        void times();

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        int skipped();

        @Locked(value = "a", fallback = "time")
        void unusedFallback();

        @Locked(value = "a", onBusy = OnBusy.FALLBACK, fallback = "none")
        void noFallback();

        @Locked("a")
        Future<String> future();

        @Locked("a")
        Publisher<String> publisher();

        @Locked("a")
        ResponseEntity<Flux<String>> entity();

        @Locked("a")
        ResponseEntity<Stream<String>> streamEntity();

        @Locked("a")
        Mono<ResponseEntity<Flux<String>>> nestedEntity();

        @Locked("a/#{@tenants.current()}")
        void unknownBean();

        @Locked("a/#{#ids}")
        void list(List<Long> ids);

        @Locked("#{'a/' + #order?.lines}")
        void listInProperty(Order order);

        @Locked(value = "a", all = "b")
        void valueAndAll();

        @Locked(all = {"a", "b"})
        void oneHoldOfTwo(Hold hold);

        @Locked(value = "a", permits = 2)
        void permits();

        @Locked(value = "a", limit = 2, guard = true)
        void guardedPermits();
    }

    @Test
    void aMistakeStopsTheStart() {
        assertThatThrownBy(() -> new TestApplication(Hidden.class)).hasMessageContainingAll("Hidden.run", "private");
    }

    @Test
    void aComposedAnnotationOnAClassStopsTheStart() {
        assertThatThrownBy(() -> new TestApplication(WholeClass.class))
                .hasMessageContainingAll("WholeClass", "each method");
    }

    @ParameterizedTest
    @CsvSource({
        "blank, must not be blank",
        "typo, found=#idd",
        "noHash, found=id",
        "noBraces, write=#{#id}",
        "placeholder, missing",
        "time, soon",
        "times, shorter",
        "skipped, no result",
        "unusedFallback, together",
        "noFallback, fallback=none",
        "future, outlast",
        "entity, outlast",
        "streamEntity, outlast",
        "nestedEntity, outlast",
        "unknownBean, found=@tenants",
        "list, attribute all",
        "listInProperty, attribute all",
        "valueAndAll, must not both be set",
        "oneHoldOfTwo, CurrentHolds",
        "permits, limit=0",
        "guardedPermits, cannot check",
        "publisher, outlast"
    })
    void theMessageNamesTheMethodAndTheMistake(String name, String mistake) {
        Method method = Arrays.stream(Mistakes.class.getMethods())
                .filter(each -> each.getName().equals(name))
                .findAny()
                .orElseThrow();
        Locked locked = Objects.requireNonNull(method.getAnnotation(Locked.class));
        assertThatThrownBy(() -> new LockedMethod(
                        method, Mistakes.class, locked, new StandardEnvironment(), new DefaultListableBeanFactory()))
                .hasMessageContainingAll("Mistakes." + name, mistake);
    }
}

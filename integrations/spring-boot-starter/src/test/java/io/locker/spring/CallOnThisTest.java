package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.spring.wiring.LockedPostProcessor;
import jakarta.annotation.PostConstruct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.AopContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.convert.converter.Converter;
import org.springframework.scheduling.annotation.Scheduled;

/** A bean that calls a locked method on {@code this} does not start, unless only its locked methods do that. */
@SuppressWarnings({"NullAway", "UnusedMethod", "Convert2Lambda", "UnnecessaryLambda"}) // the shapes under test
final class CallOnThisTest {
    abstract static class Counter {
        @Autowired
        Locker locker;

        /** Returns whether the call has its lock. */
        @Locked("counter")
        public boolean add() {
            return isLocked();
        }

        boolean isLocked() {
            return !locker.lock("counter").inspect().isFree();
        }
    }

    static class InLoop extends Counter {
        public void addMany(long count, double step) {
            for (double done = 0; done < count << 1; done += step) {
                add();
            }
        }
    }

    static class ThroughHelper extends Counter {
        public void outer() {
            helper(1L, this);
        }

        private static void helper(long times, Counter counter) {
            if (times > 0) {
                counter.add();
            }
        }
    }

    static class InLambda extends Counter {
        public void outer(List<String> names) {
            names.forEach(_ -> add());
        }
    }

    static class ByReference extends Counter {
        public BooleanSupplier outer() {
            return this::add;
        }
    }

    static class InAnonymousClass extends Counter {
        public Runnable outer() {
            return new Runnable() {
                @Override
                public void run() {
                    List.of(1).forEach(_ -> add());
                }
            };
        }
    }

    static class InHandler extends Counter {
        public void outer(String text) {
            Counter alias = this;
            try {
                Integer.parseInt(text);
            } catch (NumberFormatException e) {
                alias.add();
            }
        }
    }

    static class InCallback extends Counter {
        @PostConstruct
        private void init() {
            add();
        }
    }

    static class OnSuper extends Counter {
        public void outer() {
            super.add();
        }
    }

    static class FromField extends Counter {
        private final Runnable task = () -> add();

        public void outer() {
            task.run();
        }
    }

    interface Twice {
        boolean add();

        default void addTwice() {
            add();
            add();
        }
    }

    static class InDefaultMethod extends Counter implements Twice {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                InLoop.class,
                ThroughHelper.class,
                InLambda.class,
                ByReference.class,
                InAnonymousClass.class,
                InHandler.class,
                InCallback.class,
                OnSuper.class,
                FromField.class,
                InDefaultMethod.class
            })
    void aCallThatWouldTakeNoLockStopsTheStart(Class<?> bean) {
        assertThatThrownBy(() -> new TestApplication(bean))
                .hasMessageContainingAll("Counter.add ", "on this", "caller=", "at=CallOnThisTest.java:");
    }

    abstract static class Template<T> {
        public void handleAll(List<T> items) {
            items.forEach(item -> handle(item));
        }

        protected abstract void handle(T item);
    }

    static class Handler extends Template<String> {
        @Override
        @Locked("item/#{#item}")
        protected void handle(String item) {}
    }

    static class Job {
        @Scheduled(cron = "-")
        @LockedJob("report")
        public void report() {}

        public void reportNow() {
            report();
        }
    }

    @Test
    void theRefusalNamesAnInheritedCaller() {
        assertThatThrownBy(() -> new TestApplication(Handler.class))
                .hasMessageContainingAll("Handler.handle ", "caller=" + Template.class.getName() + ".handleAll");
    }

    @Test
    void aJobMustNotBeCalledOnThisEither() {
        assertThatThrownBy(() -> new TestApplication(Job.class))
                .hasMessageContainingAll("@LockedJob", "Job.report ", "Job.reportNow");
    }

    static class Injected extends Counter implements BooleanSupplier {
        @Autowired
        @Lazy
        private Injected self;

        @Override
        public boolean getAsBoolean() {
            return (self == null ? this : self).add();
        }
    }

    static class Provided extends Counter implements BooleanSupplier {
        @Autowired
        private ObjectProvider<Provided> self;

        @Override
        public boolean getAsBoolean() {
            return self.getObject().add();
        }
    }

    static class Exposed extends Counter implements BooleanSupplier {
        @Override
        public boolean getAsBoolean() {
            return ((Counter) AopContext.currentProxy()).add();
        }
    }

    static class Nested extends Counter implements BooleanSupplier {
        private final BooleanSupplier stored = () -> add();

        @Override
        @Locked("counter")
        public boolean getAsBoolean() {
            BooleanSupplier reference = this::add;
            return add()
                    && helper()
                    && reference.getAsBoolean()
                    && stored.getAsBoolean()
                    && List.of(1).stream().allMatch(_ -> add());
        }

        private boolean helper() {
            return add();
        }
    }

    static class Overriding extends Counter implements BooleanSupplier {
        @Override
        public boolean add() {
            return super.add();
        }

        /** The proxy cannot override this method, and so is its {@code this}. */
        @Override
        public final boolean getAsBoolean() {
            return add();
        }
    }

    static class ExposingProxies {
        @Bean
        static BeanFactoryPostProcessor exposing() {
            return beans -> beans.getBean(LockedPostProcessor.class).setExposeProxy(true);
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Injected.class,
                Provided.class,
                Exposed.class,
                Nested.class,
                Overriding.class,
                Converting.class,
                Dispatching.class
            })
    void aCallThatHasItsLockGoesOnWorking(Class<? extends BooleanSupplier> bean) {
        try (TestApplication application = new TestApplication(bean, ExposingProxies.class)) {
            assertThat(application.bean(bean).getAsBoolean()).isTrue();
        }
    }

    /** Inherits an {@code andThen} whose lambda calls the locked method. */
    static class Converting extends Counter implements Converter<String, Boolean>, BooleanSupplier {
        @Override
        @Locked("counter")
        public Boolean convert(String text) {
            return isLocked();
        }

        @Override
        @Locked("counter")
        public boolean getAsBoolean() {
            return convert("");
        }
    }

    static class Dispatching extends Counter implements BooleanSupplier {
        private final Map<String, BooleanSupplier> handlers = Map.of("add", this::add, "again", this::add);

        @Override
        @Locked("counter")
        public boolean getAsBoolean() {
            return handlers.get("add").getAsBoolean();
        }
    }

    static class Peer extends Counter {
        public boolean addTo(Peer other) {
            Function<Peer, Boolean> unbound = Peer::add;
            return other.add() && unbound.apply(other);
        }

        public void addToLast(List<Peer> others) {
            Peer last = this;
            for (Peer other : others) {
                last = other;
            }
            last.add();
        }
    }

    @Test
    void aBeanMayCallAnotherInstanceOfItsClass() {
        try (TestApplication one = new TestApplication(Peer.class);
                TestApplication other = new TestApplication(Peer.class)) {
            assertThat(one.bean(Peer.class).addTo(other.bean(Peer.class))).isTrue();
        }
    }

    static class Generic extends Counter implements Consumer<List<Boolean>> {
        @Override
        @Locked("counter")
        public void accept(List<Boolean> results) {
            results.add(isLocked());
        }
    }

    @Test
    void aGenericBridgeIsNoCaller() {
        try (TestApplication application = new TestApplication(Generic.class)) {
            Consumer<List<Boolean>> bean = application.bean(Generic.class);
            List<Boolean> results = new ArrayList<>();

            bean.accept(results);

            assertThat(results).containsExactly(true);
        }
    }
}

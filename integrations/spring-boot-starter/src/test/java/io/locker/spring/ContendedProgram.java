package io.locker.spring;

import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Meter;
import io.locker.spring.JpaModel.Post;
import jakarta.persistence.OptimisticLockException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.dao.ConcurrencyFailureException;

/** A random request that loads a counter, may be overtaken by another writer, and calls a method that changes it. */
final class ContendedProgram {
    static final Counter<Customer> VERSIONED =
            new Counter<>(Customer.class, "balance", it -> it.balance, (it, value) -> it.balance = value);

    static final List<Counter<?>> UNVERSIONED = List.of(
            new Counter<>(Basket.class, "total", it -> it.total, (it, value) -> it.total = value),
            new Counter<>(Post.class, "likes", it -> it.likes, (it, value) -> it.likes = value),
            new Counter<>(Post.class, "shares", it -> it.shares, (it, value) -> it.shares = value),
            new Counter<>(Meter.class, "reading", it -> it.reading, (it, value) -> it.reading = value));

    private final JpaApplication application;
    private final Random random;
    private final boolean locked;
    private final List<Integer> seen = new ArrayList<>();
    private int takenByOthers;
    private int taken;

    /** A column of the row with id 1. */
    record Counter<T>(Class<T> type, String column, Function<T, Integer> getter, BiConsumer<T, Integer> setter) {
        String table() {
            return type.getSimpleName().toLowerCase(Locale.ROOT);
        }
    }

    /** What the request has seen, what the counter is, and what the confirmed writes add up to. */
    record Outcome(boolean accepted, List<Integer> seen, int stored, int confirmed) {}

    ContendedProgram(JpaApplication application, long seed, boolean locked) {
        this.application = application;
        this.locked = locked;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    Outcome run(Counter<?> counter) {
        application.resetRows();
        application.anotherWriter("update " + counter.table() + " set " + counter.column + " = 2");
        boolean accepted = true;
        try {
            Runnable request = () -> request(counter);
            application.inView(random.nextBoolean() ? request : () -> application.inTransaction(request));
        } catch (ConcurrencyFailureException | OptimisticLockException refused) {
            accepted = false;
        }
        int stored = application.number("select " + counter.column + " from " + counter.table() + " where id = 1");
        return new Outcome(accepted, seen, stored, 2 - takenByOthers - (accepted ? taken : 0));
    }

    private <T> void request(Counter<T> counter) {
        T loaded = application.entities.find(counter.type, 1);
        int amount = random.nextBoolean() ? 1 : counter.getter.apply(loaded); // one, or all that the caller saw
        if (random.nextInt(4) == 0) {
            take(counter, loaded, 1);
        }
        takenByOthers = random.nextInt(3);
        if (takenByOthers > 0) {
            application.anotherWriter("update " + counter.table() + " set " + counter.column + " = " + counter.column
                    + " - " + takenByOthers + (counter.equals(VERSIONED) ? ", version = 1" : ""));
        }
        Supplier<T> way = wayTo(counter, loaded);
        call(() -> take(counter, way.get(), amount));
        seen.add(counter.getter.apply(loaded));
    }

    private <T> void take(Counter<T> counter, T entity, int amount) {
        seen.add(counter.getter.apply(entity));
        counter.setter.accept(entity, counter.getter.apply(entity) - amount);
        taken += amount;
    }

    private <T> Supplier<T> wayTo(Counter<T> counter, T loaded) {
        AtomicReference<T> hidden = new AtomicReference<>(loaded);
        return switch (random.nextInt(4)) {
            case 0 -> () -> loaded;
            case 1 -> () -> Objects.requireNonNull(hidden.get());
            case 2 -> () -> application.entities.find(counter.type, 1);
            default ->
                () -> application
                        .entities
                        .createQuery("from " + counter.table() + " where id = 1", counter.type)
                        .getSingleResult();
        };
    }

    private void call(Runnable work) {
        var service = application.service;
        BiConsumer<String, Runnable> bare = locked ? service::locked : service::plain;
        BiConsumer<String, Runnable> transactional = locked ? service::lockedTransaction : service::plainTransaction;
        switch (random.nextInt(3)) {
            case 0 -> transactional.accept("", work);
            case 1 -> bare.accept("", () -> application.inTransaction(work));
            default -> bare.accept("", () -> transactional.accept("", work));
        }
    }
}

package io.locker.views;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A multi-lock that acquires its locks one by one, in the order of their names. A waiter holds only locks with lesser
 * names, so callers cannot deadlock.
 *
 * @see <a href="https://doi.org/10.1145/356586.356588">Coffman, Elphick and Shoshani, System Deadlocks, 1971</a>
 */
public final class OrderedMultiLock implements MultiLock {
    private final Function<LockName, DistributedLock> lock;
    private final Consumer<Hold> waiveMinimum;
    private final TimeSource time;
    private final List<LockName> names;

    /**
     * Creates a multi-lock of distinct, sorted names. The clock measures the total wait.
     *
     * @param waiveMinimum drops the minimum hold time of a hold that the caller will not receive
     */
    public OrderedMultiLock(
            List<LockName> names,
            Function<LockName, DistributedLock> lock,
            Consumer<Hold> waiveMinimum,
            TimeSource time) {
        this.lock = lock;
        this.waiveMinimum = waiveMinimum;
        this.time = time;
        this.names = names;
    }

    @Override
    public List<LockName> names() {
        return names;
    }

    @Override
    public MultiHold acquire(AcquireOptions options) throws InterruptedException {
        Optional<Long> giveUpAt = Objects.requireNonNull(options, "options")
                .waitAtMost()
                .map(longest -> time.nanos() + longest.toNanos());
        List<Hold> holds = new ArrayList<>();
        boolean all = false;
        int rounds = 0;
        try {
            while (holds.size() < names.size()) {
                holds.add(lock.apply(names.get(holds.size())).acquire(left(options, giveUpAt)));
                // A wait survives the loss of its session, but the locks acquired before it do not.
                if (holds.size() == names.size() && mustStartOver(holds, options, ++rounds)) {
                    holds.forEach(waiveMinimum);
                    closeAll(holds);
                    holds.clear();
                }
            }
            all = true;
            return new OrderedMultiHold(holds);
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            holds.forEach(waiveMinimum);
            releaseInBackground(holds);
            holds.clear();
            throw e;
        } finally {
            if (!all) {
                holds.forEach(waiveMinimum);
                closeAll(holds);
            }
        }
    }

    /** Holds with a time limit could expire in every round, so they get only one more. */
    private static boolean mustStartOver(List<Hold> holds, AcquireOptions options, int rounds) {
        boolean timeLimited = !options.renewal() || options.maxHold().isPresent();
        return (!timeLimited || rounds == 1) && !holds.stream().allMatch(Hold::isValid);
    }

    private AcquireOptions left(AcquireOptions options, Optional<Long> giveUpAt) {
        return giveUpAt.map(at -> options.waitAtMost(Duration.ofNanos(Math.max(0, at - time.nanos()))))
                .orElse(options);
    }

    @Override
    public Optional<MultiHold> tryAcquire() {
        List<Hold> holds = new ArrayList<>();
        boolean all = false;
        try {
            for (LockName name : names) {
                Optional<Hold> hold = lock.apply(name).tryAcquire();
                if (hold.isEmpty()) {
                    return Optional.empty();
                }
                holds.add(hold.get());
            }
            all = true;
            return Optional.of(new OrderedMultiHold(holds));
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            releaseInBackground(holds);
            holds.clear();
            throw e;
        } finally {
            if (!all) {
                closeAll(holds);
            }
        }
    }

    private static void closeAll(List<Hold> holds) {
        try {
            releaseAll(holds);
        } catch (OutcomeUnknownException e) {
            // The client keeps retrying the releases, so the caller of close could do nothing.
        }
    }

    /** Releases in reverse order. After one release has timed out, the others would too, so they are not awaited. */
    private static Release releaseAll(List<Hold> holds) {
        Release all = Release.RELEASED;
        for (int i = holds.size() - 1; i >= 0; i--) {
            try {
                all = holds.get(i).release() == Release.RELEASED ? all : Release.ALREADY_LOST;
            } catch (OutcomeUnknownException e) {
                releaseInBackground(holds.subList(0, i));
                throw e;
            }
        }
        return all;
    }

    private static void releaseInBackground(List<Hold> holds) {
        for (int i = holds.size() - 1; i >= 0; i--) {
            CompletableFuture<Release> unused = holds.get(i).releaseAsync();
        }
    }

    /** Holds that were taken together. */
    private record OrderedMultiHold(List<Hold> holds) implements MultiHold {
        private OrderedMultiHold {
            holds = List.copyOf(holds);
        }

        @Override
        public FencingToken token(String name) {
            Objects.requireNonNull(name, "name");
            return holds.stream()
                    .filter(hold -> hold.name().value().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("The multi-lock does not include this name. name="
                            + name + " taken="
                            + holds.stream().map(hold -> hold.name().value()).toList()))
                    .token();
        }

        @Override
        public boolean isValid() {
            return holds.stream().allMatch(Hold::isValid);
        }

        @Override
        public void check() {
            holds.forEach(Hold::check);
        }

        @Override
        public CompletableFuture<Loss> lost() {
            CompletableFuture<Loss> first = new CompletableFuture<>();
            for (Hold hold : holds) {
                CompletableFuture<?> unused = hold.lost().thenAccept(first::complete);
            }
            return first;
        }

        @Override
        public Release release() {
            return releaseAll(holds);
        }

        @Override
        public CompletableFuture<Release> releaseAsync() {
            CompletableFuture<Release> all = CompletableFuture.completedFuture(Release.RELEASED);
            for (int i = holds.size() - 1; i >= 0; i--) {
                all = all.thenCombine(
                        holds.get(i).releaseAsync(),
                        (before, one) -> before == Release.RELEASED ? one : Release.ALREADY_LOST);
            }
            return all;
        }

        @Override
        public void close() {
            closeAll(holds);
        }
    }
}

package io.locker.spring.wiring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spring.CurrentHolds;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.reactive.RunningTasks;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.util.ClassUtils;

/** Finds the calling thread's hold of a lock for a {@link CurrentHolds} bean. */
record HoldLookup(ThreadHolds threads) implements Function<LockName, Optional<Hold>> {
    private static final boolean HAS_REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Flux", HoldLookup.class.getClassLoader());

    /** Returns the holds that a bean shows. Contexts that share the bean share them too. */
    static ThreadHolds threadsOf(CurrentHolds bean) {
        return ((HoldLookup) bean.connect(new HoldLookup(new ThreadHolds()))).threads;
    }

    @Override
    public Optional<Hold> apply(LockName name) {
        return Optional.ofNullable(threads.find(Thread.currentThread(), name))
                .map(ReentrantHold::hold)
                .or(() -> HAS_REACTOR ? RunningTasks.holdOfThisThread(name) : Optional.empty());
    }
}

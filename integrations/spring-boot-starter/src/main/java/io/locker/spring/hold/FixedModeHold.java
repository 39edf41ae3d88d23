package io.locker.spring.hold;

import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.spring.Locked;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** A hold as a {@link Locked} method gets it. A change of mode would make a new hold, which nobody would release. */
public final class FixedModeHold {
    private static final Set<String> CONVERSIONS = Set.of("upgrade", "tryUpgrade", "downgrade");

    private FixedModeHold() {}

    public static Hold of(Hold hold) {
        MethodInterceptor refuseConversions = call -> {
            if (CONVERSIONS.contains(call.getMethod().getName())) {
                throw new NotPermittedException(
                        "The hold of a @Locked method cannot change its mode; use the Locker bean instead. name="
                                + hold.name(),
                        null);
            }
            return call.proceed();
        };
        ProxyFactory factory = new ProxyFactory(Hold.class, refuseConversions);
        factory.setTarget(hold);
        return (Hold) factory.getProxy(FixedModeHold.class.getClassLoader());
    }
}

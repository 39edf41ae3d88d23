package io.locker.spring.hold;

import org.jspecify.annotations.Nullable;

/** The rest of an intercepted call. */
public interface Body {
    @Nullable
    Object run() throws Throwable;
}

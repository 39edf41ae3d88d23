package io.locker.spring;

import io.locker.spring.call.CallStyle;
import io.locker.spring.jobs.JobMethod;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.mvc.HandlerSignature;
import org.jspecify.annotations.Nullable;

/** An annotated method with the parts that its signature selects. */
record AdvisedMethod(
        LockedMethod locked,
        CallStyle style,
        HandlerSignature handler,
        @Nullable JobMethod job) {}

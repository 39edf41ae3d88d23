package io.locker.spring.reactive;

import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallStyle;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import org.springframework.aop.ProxyMethodInvocation;

/** The style of a method whose work starts with each subscription to its result. */
public record ReactiveStyle(LockedMethod method, CallContext context) implements CallStyle {

    @Override
    public Object call(ProxyMethodInvocation call) {
        List<LockRequest> requests = method.requestsFor(call.getArguments(), context.locker());
        return new ReactiveCall(method, call, requests, context.threads().runningCalls()).assemble();
    }
}

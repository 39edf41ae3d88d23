package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Calls in a container that lacks the private fields of ArC. */
final class InterceptorChainTest {
    @Test
    void aMethodWithFaultToleranceIsRefused() {
        InvocationContext call = callWith(binding("io.smallrye.faulttolerance.FaultToleranceBinding"));

        assertThatIllegalStateException()
                .isThrownBy(() -> InterceptorChain.after(this, call))
                .withMessageContainingAll("move their annotations to the caller", "Object.toString()");
    }

    @Test
    void aMethodWithOtherInterceptorsKeepsTheOrderOfTheContainer() {
        assertThat(InterceptorChain.after(this, callWith(binding("com.example.Logged"))))
                .isEmpty();
    }

    private static InvocationContext callWith(Annotation binding) {
        return (InvocationContext) Proxy.newProxyInstance(
                InvocationContext.class.getClassLoader(),
                new Class<?>[] {InvocationContext.class},
                (_, called, _) ->
                        called.getName().equals("getMethod") ? Object.class.getMethod("toString") : Set.of(binding));
    }

    /** Returns an annotation of a type that is not on the class path. */
    private static Annotation binding(String name) {
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        type -> type.withFlags(ClassFile.ACC_INTERFACE | ClassFile.ACC_ABSTRACT)
                                .withInterfaceSymbols(ClassDesc.of(Annotation.class.getName())));
        Class<?> type = new ClassLoader() {
            Class<?> define() {
                return defineClass(name, bytes, 0, bytes.length);
            }
        }.define();
        return (Annotation) Proxy.newProxyInstance(
                InterceptorChainTest.class.getClassLoader(),
                new Class<?>[] {Annotation.class},
                (_, called, _) -> called.getName().equals("hashCode") ? 0 : type);
    }
}

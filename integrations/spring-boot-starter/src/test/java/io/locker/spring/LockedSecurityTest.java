package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.test.TestLocker;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.method.AuthorizationManagerAfterMethodInterceptor;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeReactiveMethodInterceptor;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;

/** The annotation beside the method security of Spring Security. */
class LockedSecurityTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Secured.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Exports exports = application.bean(Exports.class);

    static class Secured {
        @Bean
        Exports exports() {
            return (Exports) advised(
                    new Exports(),
                    AuthorizationManagerBeforeMethodInterceptor.preAuthorize(),
                    AuthorizationManagerAfterMethodInterceptor.postAuthorize());
        }

        @Bean
        ReactiveExports reactiveExports() {
            return (ReactiveExports)
                    advised(new ReactiveExports(), AuthorizationManagerBeforeReactiveMethodInterceptor.preAuthorize());
        }

        private static Object advised(Object bean, Advisor... advisors) {
            ProxyFactory proxy = new ProxyFactory(bean);
            proxy.addAdvisors(advisors);
            return proxy.getProxy();
        }
    }

    static class Exports {
        @PreAuthorize("authentication.name == 'owner'")
        @PostAuthorize("returnObject == 'new'")
        @Locked(value = "export", holdAtLeast = "1h", onBusy = OnBusy.FALLBACK, fallback = "last")
        public String export(String result) {
            return result;
        }

        public String last(String result) {
            return "last";
        }
    }

    static class ReactiveExports {
        @PreAuthorize("authentication.name == 'owner'")
        @Locked(value = "export", holdAtLeast = "1h", onBusy = OnBusy.FALLBACK, fallback = "last")
        public Mono<String> export() {
            return Mono.just("new");
        }

        public Mono<String> last() {
            return Mono.just("last");
        }
    }

    private static Authentication login(String user) {
        return new TestingAuthenticationToken(user, "", "ROLE_USER");
    }

    private static String as(String user, Supplier<String> call) {
        SecurityContextHolder.getContext().setAuthentication(login(user));
        try {
            return call.get();
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    private @Nullable String subscribeAs(String user) {
        return application
                .bean(ReactiveExports.class)
                .export()
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(login(user)))
                .block();
    }

    @Test
    void onlyAPermittedCallerGetsTheFallback() {
        assertThat(as("owner", () -> exports.export("new"))).isEqualTo("new");
        assertThatThrownBy(() -> as("guest", () -> exports.export("new"))).isInstanceOf(AccessDeniedException.class);
        assertThat(as("owner", () -> exports.export("new"))).isEqualTo("last");
    }

    @Test
    void onlyAPermittedSubscriberGetsTheFallback() {
        assertThat(subscribeAs("owner")).isEqualTo("new");
        assertThatThrownBy(() -> subscribeAs("guest")).isInstanceOf(AccessDeniedException.class);
        assertThat(subscribeAs("owner")).isEqualTo("last");
    }

    @Test
    void aDeniedCallDoesNotUseUpTheMinimumHoldTime() {
        assertThatThrownBy(() -> as("guest", () -> exports.export("new"))).isInstanceOf(AccessDeniedException.class);
        assertThat(as("owner", () -> exports.export("new"))).isEqualTo("new");
    }

    @Test
    void aDeniedSubscriptionDoesNotUseUpTheMinimumHoldTime() {
        assertThatThrownBy(() -> subscribeAs("guest")).isInstanceOf(AccessDeniedException.class);
        assertThat(subscribeAs("owner")).isEqualTo("new");
    }

    @Test
    void aMethodWhoseResultIsDeniedHasRunAndKeepsTheLock() {
        assertThatThrownBy(() -> as("owner", () -> exports.export("secret"))).isInstanceOf(AccessDeniedException.class);
        assertThat(locks.isLocked("export")).isTrue();
    }
}

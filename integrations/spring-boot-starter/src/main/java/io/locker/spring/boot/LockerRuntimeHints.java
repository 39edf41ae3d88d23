package io.locker.spring.boot;

import io.locker.api.Hold;
import io.locker.spi.BackendProvider;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Declares the resources, proxies and reflection that the starter and its backends use, for Spring's AOT engine. */
final class LockerRuntimeHints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        hints.resources()
                .registerPattern("META-INF/services/" + BackendProvider.class.getName())
                .registerPattern("io/locker/jdbc/file/*.sql")
                .registerPattern("io/locker/jdbc/postgresql/*.sql")
                .registerPattern("io/locker/jdbc/mysql/*.sql")
                .registerPattern("io/locker/redis/*.lua")
                .registerPattern("io/locker/guards/jdbc/*.sql")
                .registerPattern("io/locker/guards/redis/*.lua");
        ServiceLoader.load(BackendProvider.class, loader).stream()
                .forEach(provider ->
                        hints.reflection().registerType(provider.type(), MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS));
        for (Class<?> proxied : List.of(Hold.class, StoreBackend.class, StoreSessions.class)) {
            hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(proxied));
            hints.reflection().registerType(proxied, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        hints.reflection()
                .registerTypeIfPresent(
                        loader,
                        "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory",
                        type -> type.withField("configuration"));
        hints.reflection()
                .registerTypeIfPresent(
                        loader,
                        "org.springframework.orm.jpa.EntityManagerHolder",
                        type -> type.withField("entityManager"));
        hints.reflection()
                .registerTypeIfPresent(
                        loader,
                        "org.springframework.web.context.request.ServletRequestAttributes",
                        type -> type.withField("request"));
        hints.reflection()
                .registerTypeIfPresent(
                        loader, "com.zaxxer.hikari.HikariDataSource", MemberCategory.INVOKE_PUBLIC_METHODS);
    }
}

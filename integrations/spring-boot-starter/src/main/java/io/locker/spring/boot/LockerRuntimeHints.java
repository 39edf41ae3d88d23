package io.locker.spring.boot;

import io.locker.api.Hold;
import io.locker.spi.BackendProvider;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/** Declares the resources, proxies and reflection that the starter and its backends use, for Spring's AOT engine. */
final class LockerRuntimeHints implements RuntimeHintsRegistrar {
    private static final Map<String, String> PRIVATE_FIELDS = Map.of(
            "org.apache.ibatis.executor.BaseExecutor", "deferredLoads",
            "org.apache.ibatis.executor.CachingExecutor", "delegate",
            "org.apache.ibatis.plugin.Plugin", "target",
            "org.apache.ibatis.session.defaults.DefaultSqlSession", "executor",
            "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory", "configuration",
            "org.springframework.orm.jpa.EntityManagerHolder", "entityManager",
            "org.springframework.web.context.request.ServletRequestAttributes", "request",
            "org.springframework.web.reactive.function.server.DefaultServerResponseBuilder$WriterFunctionResponse",
                    "writeFunction");

    /** Types in which the starter looks up methods, or whose presence it tests. */
    private static final List<String> REFLECTED_TYPES = List.of(
            "com.mongodb.client.MongoDatabase",
            "com.zaxxer.hikari.HikariDataSource",
            "org.mybatis.spring.SqlSessionHolder",
            "org.apache.ibatis.executor.BaseExecutor$DeferredLoad",
            "org.apache.ibatis.session.SqlSession",
            "org.springframework.http.converter.SmartHttpMessageConverter",
            "org.springframework.web.context.request.async.WebAsyncManager",
            "reactor.core.publisher.Hooks");

    /** A guarded R2DBC transaction has a proxy for each of these. */
    private static final List<String> R2DBC_TYPES =
            List.of("io.r2dbc.spi.Connection", "io.r2dbc.spi.Statement", "io.r2dbc.spi.Batch", "io.r2dbc.spi.Result");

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
        hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(Hold.class));
        hints.reflection().registerType(Hold.class, MemberCategory.INVOKE_PUBLIC_METHODS);
        PRIVATE_FIELDS.forEach((owner, field) ->
                hints.reflection().registerTypeIfPresent(loader, owner, type -> type.withField(field)));
        REFLECTED_TYPES.forEach(
                type -> hints.reflection().registerTypeIfPresent(loader, type, MemberCategory.INVOKE_PUBLIC_METHODS));
        for (String type : R2DBC_TYPES) {
            if (ClassUtils.isPresent(type, loader)) {
                hints.proxies().registerJdkProxy(TypeReference.of(type));
                hints.reflection().registerType(TypeReference.of(type), MemberCategory.INVOKE_PUBLIC_METHODS);
            }
        }
        hints.reflection()
                .registerTypeIfPresent(
                        loader,
                        "org.springframework.r2dbc.connection.ConnectionHolder",
                        MemberCategory.INVOKE_DECLARED_METHODS);
    }
}

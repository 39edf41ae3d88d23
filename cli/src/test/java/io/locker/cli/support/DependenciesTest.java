package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.provider.Dependencies;
import io.locker.spi.BackendProvider;
import java.util.HashSet;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The core's table of dependencies matches the backends, which only the command has all together. */
final class DependenciesTest {
    @Test
    void eachSchemeNamesTheModuleOfItsProvider() {
        Set<String> schemes = new HashSet<>();
        for (BackendProvider provider : ServiceLoader.load(BackendProvider.class)) {
            String module = provider.getClass().getName().split("\\.", -1)[2];
            if (!Set.of("memory", "testkit").contains(module)) {
                schemes.addAll(provider.schemes());
                assertThat(provider.schemes())
                        .allSatisfy(scheme ->
                                assertThat(Dependencies.ofScheme(scheme)).hasValue("io.locker:locker-" + module));
            }
        }
        assertThat(Dependencies.schemes()).isEqualTo(schemes);
    }
}

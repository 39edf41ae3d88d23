package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.LockerOptions;
import io.locker.internal.framework.UnknownProperties;
import io.locker.testsupport.RecordedWarnings;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Properties as people write them: empty, mistyped, or in two places. */
final class ConfigPropertiesTest {

    private static Config config(Map<String, String> file, Map<String, String> variables) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfile("prod")
                .withSources(
                        new PropertiesConfigSource(file, "application.properties", 250),
                        new EnvConfigSource(variables, 300))
                .build();
    }

    private static List<String> warnings(Map<String, String> file, Map<String, String> variables) {
        return UnknownProperties.warnings(
                new ConfigProperties(config(file, variables)).unknown(Settings.NAMES), Settings.NAMES);
    }

    private static Map<String, String> each(Stream<String> names, String value) {
        return names.collect(Collectors.toMap(name -> name, name -> value));
    }

    @Test
    void everyEmptyPropertyIsUnset() {
        Settings settings = new Settings(config(each(Settings.NAMES.stream(), " "), Map.of("LOCKER_AT", "redis://a")));

        settings.check(new Startup());

        assertThat(settings.address()).contains("redis://a");
        assertThat(settings.clientOptions().holder())
                .isEqualTo(LockerOptions.defaults().holder());
        assertThat(settings.healthLock().value()).isEqualTo("locker/health");
    }

    @Test
    void anEmptyVariableUnsetsWhatTheFileSays() {
        Config config = config(Map.of("locker.at", "redis://a", "locker.use", "data-source"), Map.of("LOCKER_AT", ""));

        assertThat(new Settings(config).address()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"locker.use, data-source", "%prod.locker.use, data-source", "locker.namespace, shop"})
    void aConflictNamesBothSettingsAndTheirSources(String name, String value) {
        Settings settings = new Settings(config(Map.of(name, value), Map.of("LOCKER_AT", "redis://:secret@host")));

        assertThatThrownBy(settings::address)
                .hasMessageContainingAll("=locker.at ", "LOCKER_AT in Env", name + " in ", "application.properties")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "locker.wait-tme, nearest=locker.wait-time",
        "locker.waitTime, nearest=locker.wait-time",
        "locker.wait.time, nearest=locker.wait-time",
        "%staging.locker.leas, nearest=locker.lease",
        "locker.keep-locks, known=[locker.application",
    })
    void anUnknownPropertyGetsAWarning(String name, String hint) {
        assertThat(warnings(Map.of(name, "5s"), Map.of()))
                .singleElement()
                .asString()
                .contains(name + " in ", "application.properties", hint);
    }

    @Test
    void theStartLogsTheWarning() {
        try (RecordedWarnings logged = RecordedWarnings.containing("locker.holdr")) {
            new Settings(config(Map.of("locker.holdr", "shop"), Map.of())).check(new Startup());

            assertThat(logged.all()).hasSize(1);
        }
    }

    @Test
    void aMistypedVariableGetsAWarning() {
        assertThat(warnings(Map.of(), Map.of("LOCKER_WAITTIME", "5s")))
                .singleElement()
                .asString()
                .contains("LOCKER_WAITTIME", "nearest=locker.wait-time");
    }

    @Test
    void validSpellingsAndTheCommandsVariablesGetNoWarning() {
        Stream<String> properties =
                Settings.NAMES.stream().flatMap(name -> Stream.of(name, "%test." + name, "%dev,prod." + name));
        Stream<String> variables = Stream.of(
                        "AT WAIT_TIME REQUIRED_FOR_READINESS REQUEST_TIMEOUT NAME TOKEN SESSION HELD ITEM DEBUG DRIVERS"
                                + " JAVA_OPTIONS SLOW_START_LIMIT CALLER_LC_ALL SERVER_DATA URL URLS PORT SERVICE_HOST")
                .flatMap(endings -> Stream.of(endings.split(" ")))
                .flatMap(ending -> Stream.of("LOCKER_" + ending, "_PROD_LOCKER_" + ending));

        assertThat(warnings(each(properties, "1"), each(variables, "1"))).isEmpty();
    }
}

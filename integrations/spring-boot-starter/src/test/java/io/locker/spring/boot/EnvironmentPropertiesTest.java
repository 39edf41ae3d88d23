package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.internal.framework.UnknownProperties;
import io.locker.testsupport.RecordedWarnings;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Properties as people write them: empty, mistyped, or in two places. */
class EnvironmentPropertiesTest {

    private static ConfigurableEnvironment fill(
            ConfigurableEnvironment environment, Map<String, Object> file, Map<String, Object> variables) {
        environment.getPropertySources().remove("systemProperties");
        environment.getPropertySources().addFirst(new MapPropertySource("application.properties", file));
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
        return environment;
    }

    private static ApplicationContextRunner application(Map<String, Object> file, Map<String, Object> variables) {
        return new ApplicationContextRunner()
                .withInitializer(context -> fill(context.getEnvironment(), file, variables))
                .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));
    }

    private static List<String> warnings(Map<String, Object> file, Map<String, Object> variables) {
        return UnknownProperties.warnings(
                new EnvironmentProperties(fill(new StandardEnvironment(), file, variables)).unknown(),
                LockerProperties.NAMES);
    }

    private static Map<String, Object> each(Stream<String> names, String value) {
        return names.collect(Collectors.toMap(name -> name, name -> value));
    }

    @Test
    void theKnownNamesAreThoseThatAreBound() {
        assertThat(Stream.of(LockerProperties.class.getRecordComponents())
                        .map(RecordComponent::getName)
                        .map(name -> "locker." + DataObjectPropertyName.toDashedForm(name)))
                .containsExactlyElementsOf(LockerProperties.NAMES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "${MISSING:}"})
    void everyEmptyPropertyIsUnset(String empty) {
        LockerProperties defaults = new Binder(List.of(ignored -> null)).bindOrCreate("locker", LockerProperties.class);

        application(each(LockerProperties.NAMES.stream(), empty), Map.of("LOCKER_AT", "memory:"))
                .run(context -> {
                    assertThat(context).hasSingleBean(Locker.class);
                    assertThat(context.getBean(LockerProperties.class))
                            .usingRecursiveComparison()
                            .ignoringFields("at")
                            .isEqualTo(defaults);
                });
    }

    @Test
    void anEmptyVariableUnsetsWhatTheFileSays() {
        application(
                        Map.of(
                                "locker.at", "memory:",
                                "locker.use", "redis",
                                "locker.options.listen", "false",
                                "locker.options.connections", "2"),
                        Map.of("LOCKER_USE", "", "LOCKER_OPTIONS_LISTEN", ""))
                .run(context -> assertThat(
                                context.getBean(LockerProperties.class).options())
                        .containsOnlyKeys("connections"));
    }

    @ParameterizedTest
    @CsvSource({
        "locker.use, data-source",
        "locker.namespace, shop",
        "locker.options.lookAgain, 1s",
        "locker.data-source, orders",
        "locker.fail-fast, false"
    })
    void aConflictNamesBothSettingsAndTheirSources(String name, String value) {
        application(Map.of(name, value), Map.of("LOCKER_AT", "etcd://user:secret@127.0.0.1:1"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("=locker.at ", "'LOCKER_AT'", "=" + name, "application.properties")
                        .hasMessageNotContaining("secret")
                        .hasRootCauseInstanceOf(IllegalStateException.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"locker.at", "address"})
    void theAddressMayComeFromAPlaceholderConfigurer(String name) {
        Properties own = new Properties();
        own.setProperty(name, "memory:");
        PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
        configurer.setProperties(own);

        application(name.equals("address") ? Map.of("locker.at", "${address}") : Map.of(), Map.of())
                .withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
                .run(context -> assertThat(context).hasSingleBean(Locker.class));
    }

    @Test
    void aConflictOfTwoOptionsNamesTheirSources() {
        application(
                        Map.of("locker.use", "data-source", "locker.options.store", "portable"),
                        Map.of("LOCKER_OPTIONS_LISTEN", "false"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("locker.options.store", "application.properties", "OPTIONS_LISTEN"));
    }

    @ParameterizedTest
    @CsvSource({
        "locker.wait-tme, nearest=locker.wait-time",
        "locker.wait.time, nearest=locker.wait-time",
        "locker.option.listen, nearest=locker.options",
        "locker.url, known=[locker.after-migrations",
    })
    void anUnknownPropertyGetsAWarning(String name, String hint) {
        assertThat(warnings(Map.of(name, "5s"), Map.of()))
                .singleElement()
                .asString()
                .contains("property=" + name, "application.properties", hint);
    }

    @Test
    void theStartLogsTheWarning() {
        try (RecordedWarnings logged = RecordedWarnings.containing("locker.holdr")) {
            application(Map.of("locker.at", "memory:", "locker.holdr", "shop"), Map.of())
                    .run(context -> assertThat(context).hasNotFailed());

            assertThat(logged.all()).hasSize(1);
        }
    }

    @Test
    void aMistypedVariableGetsAWarning() {
        assertThat(warnings(Map.of(), Map.of("LOCKER_WAIT_TME", "5s")))
                .singleElement()
                .asString()
                .contains("LOCKER_WAIT_TME", "nearest=locker.wait-time");
    }

    @Test
    void validSpellingsAndTheCommandsVariablesGetNoWarning() {
        Stream<String> properties = Stream.concat(
                LockerProperties.NAMES.stream(),
                Stream.of("locker.waitTime", "locker.wait_time", "locker.options.look-again", "locker.options[a]"));
        Stream<String> variables = Stream.of(
                        "AT WAIT_TIME WAITTIME OPTIONS_LOOK_AGAIN REQUEST_TIMEOUT NAME TOKEN SESSION HELD ITEM DEBUG"
                                + " DRIVERS JAVA_OPTIONS SLOW_START_LIMIT CALLER_LC_ALL SERVER_DATA URL URLS PORT")
                .flatMap(endings -> Stream.of(endings.split(" ")))
                .map("LOCKER_"::concat);

        assertThat(warnings(each(properties, "1"), each(variables, "1"))).isEmpty();
    }
}

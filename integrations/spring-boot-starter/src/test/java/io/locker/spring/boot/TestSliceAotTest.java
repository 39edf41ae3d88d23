package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.boot.test.autoconfigure.json.AutoConfigureJsonTesters;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.aot.TestContextAotGenerator;

/** Runs the generator of {@code process-test-aot}, which changes static state of Spring. */
@Isolated
@Tag("ci")
class TestSliceAotTest {
    @JsonTest(properties = "spring.main.banner-mode=off")
    @AutoConfigureJsonTesters(enabled = false) // they need JsonPath, which is not on the class path
    @ContextConfiguration(classes = LockerPropertiesTest.Job.class)
    static class Slice {}

    @Test
    void springGeneratesCodeForTheBeansOfASlice() {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();

        new TestContextAotGenerator(files).processAheadOfTime(Stream.of(Slice.class));

        assertThat(files.getGeneratedFiles(Kind.SOURCE).keySet())
                .anyMatch(name -> name.startsWith("io/locker/spring/wiring/LockedPostProcessor__"));
    }
}

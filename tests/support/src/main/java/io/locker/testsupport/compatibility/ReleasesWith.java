package io.locker.testsupport.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Gives a parameterized test the name of each release that has written a certain {@link ReleasedData fixture}. */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(ReleasesWith.Provider.class)
public @interface ReleasesWith {
    /** Returns the file or directory that the release's directory must contain. */
    String value();

    /** Lists the directories of the releases in the module under test. */
    final class Provider extends AnnotationBasedArgumentsProvider<ReleasesWith> {
        private Provider() {}

        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, ReleasesWith fixture) {
            try (Stream<Path> releases = Files.list(ReleasedData.named("").directory())) {
                return releases
                        .filter(release -> Files.exists(release.resolve(fixture.value())))
                        .sorted()
                        .map(release -> Arguments.of(release.getFileName().toString()))
                        .toList()
                        .stream();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

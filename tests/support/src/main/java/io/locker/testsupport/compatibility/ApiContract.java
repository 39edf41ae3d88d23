package io.locker.testsupport.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendProvider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A test that compares a module's public API with its {@code api.txt}, so that every change shows in the diff.
 *
 * <p>The file lists the address schemes of the module's backends, and the types that the subclass names. Types that are
 * public only because another package needs them are left out. With {@code -Dapi.update}, the test rewrites the file.
 */
public abstract class ApiContract {

    private static final String UPDATE =
            "If the change is intended, run: ./mvnw -Dfast -Pkotlin test" + " -Dtest=PublicApiTest -Dapi.update";
    private static final String PROVIDERS = "src/main/resources/META-INF/services/" + BackendProvider.class.getName();

    /** Creates the test. */
    protected ApiContract() {}

    /** Returns the top-level types that programs may use. Their nested types are listed too. */
    protected List<Class<?>> types() throws Exception {
        return List.of();
    }

    /** Returns a line for each part of the API that is not a Java type, such as a property. */
    protected List<String> otherLines() throws Exception {
        return List.of();
    }

    /** Returns the directory of the module. */
    protected Path module() {
        return Path.of(System.getProperty("basedir", "")).toAbsolutePath();
    }

    /** Returns the module's top-level types in the given packages, without subpackages. */
    protected final List<Class<?>> typesIn(String... packages) throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (String name : packages) {
            try (Stream<Path> files = Files.list(module().resolve("src/main/java/" + name.replace('.', '/')))) {
                for (String file : files.map(path -> path.toFile().getName()).toList()) {
                    if (file.matches("\\w+\\.java")) {
                        String type = name + "." + file.substring(0, file.indexOf('.'));
                        types.add(Class.forName(type, false, getClass().getClassLoader()));
                    }
                }
            }
        }
        return types;
    }

    @Test
    final void theApiMatchesItsListing() throws Exception {
        List<String> api = new ArrayList<>(PublicApiListing.of(types()));
        api.addAll(addressSchemes());
        api.addAll(otherLines());
        assertThat(api).as("the API of %s", module()).isNotEmpty();

        Path file = module().resolve("api.txt");
        if (System.getProperty("api.update") != null) {
            Files.write(file, api);
        }
        List<String> listed = Files.exists(file) ? Files.readAllLines(file) : List.of();
        assertThat(PublicApiListing.difference(listed, api))
                .as("The API differs from %s. %s", file, UPDATE)
                .isEmpty();
        assertThat(api.equals(listed))
                .as("%s is out of order. %s", file, UPDATE)
                .isTrue();
    }

    /** With {@code -Xlint}, javac warns if a class that it reads has this annotation, and the program lacks its jar. */
    @Test
    final void noTypeOfTheApiUsesGuardedBy() throws Exception {
        for (Class<?> type : types()) {
            if (!Modifier.isPublic(type.getModifiers())) {
                continue;
            }
            for (Class<?> member : type.getNestMembers()) {
                try (InputStream bytes =
                        type.getResourceAsStream("/" + member.getName().replace('.', '/') + ".class")) {
                    String classFile =
                            new String(Objects.requireNonNull(bytes).readAllBytes(), StandardCharsets.ISO_8859_1);
                    assertThat(classFile.contains("/GuardedBy;"))
                            .as("%s uses @GuardedBy", member)
                            .isFalse();
                }
            }
        }
    }

    private List<String> addressSchemes() throws IOException, ReflectiveOperationException {
        Path providers = module().resolve(PROVIDERS);
        List<String> schemes = new ArrayList<>();
        for (String name : Files.exists(providers) ? Files.readAllLines(providers) : List.<String>of()) {
            Class<? extends BackendProvider> provider = Class.forName(name).asSubclass(BackendProvider.class);
            schemes.addAll(provider.getConstructor().newInstance().schemes());
        }
        return schemes.stream()
                .sorted()
                .map(scheme -> "address " + scheme + ":")
                .toList();
    }
}

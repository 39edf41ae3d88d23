package io.locker.houserules;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The rule that a new backend or integration lists its API, as the existing ones do. */
final class ApiRules {

    private ApiRules() {}

    static List<String> librariesListTheirApi(Repository repository) {
        List<Path> tests = Stream.of("PublicApiTest.java", "PublicApiTest.kt")
                .flatMap(name -> repository.files(name).stream())
                .toList();
        return Stream.of(".java", ".kt")
                .flatMap(ending -> repository.files(ending).stream())
                .map(repository::name)
                .filter(name -> name.matches("(backends|integrations)/[^/]+/src/main/.*"))
                .map(name -> repository.root().resolve(name.substring(0, name.indexOf("/src/"))))
                .distinct()
                .filter(module -> tests.stream().noneMatch(test -> test.startsWith(module)))
                .map(module -> repository.breach(module, 1, "has no PublicApiTest that extends ApiContract"))
                .toList();
    }
}

package io.locker.spring;

import io.locker.testsupport.compatibility.ApiContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the types and properties of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() {
        return List.of(
                Locked.class,
                LockedJob.class,
                LockTiming.class,
                OnBusy.class,
                CurrentHolds.class,
                WhileLeader.class,
                LeaderGuard.class);
    }

    @Override
    protected List<String> otherLines() throws IOException {
        Path metadata = module().resolve("src/main/resources/META-INF/spring-configuration-metadata.json");
        return Pattern.compile("\"name\": \"(locker\\.[^\"]+)\"")
                .matcher(Files.readString(metadata))
                .results()
                .map(match -> "property " + match.group(1))
                .distinct()
                .sorted()
                .toList();
    }
}

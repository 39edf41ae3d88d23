package io.locker.quarkus;

import io.locker.testsupport.compatibility.ApiContract;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the types and properties of this module against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<Class<?>> types() {
        return List.of(
                Locked.class, LockedJob.class, OnBusy.class, CurrentHolds.class, WhileLeader.class, LeaderGuard.class);
    }

    @Override
    protected List<String> otherLines() throws IOException {
        return Pattern.compile("\"(locker\\.[a-z-]+)\"")
                .matcher(Files.readString(module().resolve("src/main/java/io/locker/quarkus/Settings.java")))
                .results()
                .map(match -> "property " + match.group(1))
                .distinct()
                .sorted()
                .toList();
    }
}

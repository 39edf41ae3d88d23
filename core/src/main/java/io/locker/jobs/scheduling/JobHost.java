package io.locker.jobs.scheduling;

import io.locker.internal.holding.RunningCalls;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The application that schedules a job.
 *
 * @param poolSetting the setting that limits its scheduler's threads
 * @param calls the calls that its shutdown waits for
 */
public record JobHost(Optional<String> name, String poolSetting, RunningCalls calls) {
    private static final int MAX_NAME_LENGTH = 100;

    /** Makes the name fit into one line of a record. */
    public JobHost {
        name = name.map(text -> text.replaceAll("\\R", " ").strip())
                .filter(text -> !text.isEmpty())
                .map(text -> text.codePoints()
                        .limit(MAX_NAME_LENGTH)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()));
    }
}

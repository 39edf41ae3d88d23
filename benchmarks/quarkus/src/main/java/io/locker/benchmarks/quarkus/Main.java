package io.locker.benchmarks.quarkus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes a call for each line of its input, which has the feature, the name, the size and the tick. A line that begins
 * with {@code accounts} describes an {@link AccountLoad} instead.
 */
@QuarkusMain
public class Main implements QuarkusApplication {
    private final Methods methods;
    private final Accounts accounts;
    private final Scheduler scheduler;

    /** What the scheduler would pass at a tick. */
    private record Execution(Trigger getTrigger, Instant getFireTime, Instant getScheduledFireTime)
            implements ScheduledExecution {}

    Main(Methods methods, Accounts accounts, Scheduler scheduler) {
        this.accounts = accounts;
        this.methods = methods;
        this.scheduler = scheduler;
    }

    @Override
    public int run(String... arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("accounts")) {
                System.out.println(AccountLoad.parse(words).run(accounts));
                continue;
            }
            int expectedRuns = methods.runs() + (words[0].equals("tick") ? 1 : 0);
            perform(words[0], words[1], Integer.parseInt(words[2]), Instant.parse(words[3]));
            System.out.println(methods.runs() == expectedRuns ? "done" : "wrong number of runs");
        }
        return 0;
    }

    private void perform(String feature, String name, int size, Instant tick) throws SQLException {
        List<String> names =
                IntStream.range(0, size).mapToObj(index -> name + index).toList();
        switch (feature) {
            case "lock" -> methods.lock(name);
            case "shared" -> methods.shared(name);
            case "multi" -> methods.multi(names);
            case "guard" -> methods.write(names);
            case "tick", "skip" -> methods.run(new Execution(scheduler.getScheduledJob("job"), tick, tick));
            default -> throw new IllegalArgumentException("The feature is unknown. feature=" + feature);
        }
    }
}

package io.locker.benchmarks.features;

import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the {@code locker} command for each call. Its jobs have a period, because the command knows no ticks. */
final class CommandCaller implements Caller {
    private static final String WORK = "worked";

    private final Path launcher;
    private final String address;
    private final String finishedJob;

    /** Runs the job that later calls skip. That also fills the launcher's cache. */
    CommandCaller(Path launcher, Setup setup) {
        this.launcher = launcher;
        address = setup.address();
        finishedJob = setup.job() + "finished";
        boolean _ = runs(finishedJob, "--once-per=1h");
    }

    @Override
    public void perform(Call call) {
        call.require(
                switch (call.feature()) {
                    case LOCK -> runs(call.name(), "--exclusive");
                    case SHARED -> runs(call.name(), "--shared");
                    case PERMIT -> runs(call.name(), "--permits=1/" + Call.LIMIT);
                    case TICK -> runs(call.name(), "--once-per=1ms");
                    case SKIP -> !runs(finishedJob, "--once-per=1h");
                    case LIST -> output("ls", "--json", call.name()).split(call.name(), -1).length == call.size() + 1;
                    default -> false;
                });
    }

    private boolean runs(String name, String option) {
        return output("run", option, name, "--", "echo", WORK).contains(WORK);
    }

    private String output(String... arguments) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        return TestProcess.command(command)
                .environment("LOCKER_AT", address)
                .run()
                .requireSuccess();
    }

    @Override
    public void close() {}
}

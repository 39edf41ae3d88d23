package io.locker.benchmarks.peers;

import io.locker.benchmarks.workload.Workload;
import java.time.Duration;
import java.util.List;

/** What a client process of the everyday benchmark does. */
enum Scenario {
    NEW_NAMES_1("new names, 1 thread"),
    NEW_NAMES_16("new names, 16 threads"),
    /** The four clients are in one process, so that their code is compiled once. */
    TURNS("turns"),
    /** The start of a new process, which only {@link FirstLockTrial} measures. */
    COLD("cold");

    static final List<Scenario> WARM = List.of(NEW_NAMES_1, NEW_NAMES_16, TURNS);

    private final String title;

    Scenario(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    Workload workload() {
        return switch (this) {
            case NEW_NAMES_1, COLD -> Workload.of(Workload.Names.NEW, 1);
            case NEW_NAMES_16 -> Workload.of(Workload.Names.NEW, 16);
            case TURNS -> new Workload(Workload.Names.SHARED, 4, 1, Duration.ofMillis(2));
        };
    }

    /** Returns the workload with a tenth of the work, in which the same code runs more often. */
    Workload hurried() {
        Workload workload = workload();
        return new Workload(
                workload.names(),
                workload.clients(),
                workload.threads(),
                workload.work().dividedBy(10));
    }
}

package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code locker demo} command, which runs or replays the acts and draws their timeline. */
public final class Demo {
    /** The act number that selects all acts. */
    public static final int ALL_ACTS = 0;

    private static final int TICK = 100;

    private final DemoEventDisplay screen;
    private final List<DemoEvent> events = new ArrayList<>();
    private volatile @Nullable ActDirector play;
    private boolean expected = true;

    private Demo(PrintStream out, boolean json) {
        if (json) {
            screen = new EventFile(out);
        } else {
            out.println(EventCaptions.TITLE + ". Each of them is a process.\n");
            screen = Terminal.canColour() && Terminal.width() >= TerminalLanes.WIDTH
                    ? new TerminalLanes(out)
                    : new PlainTextEventDisplay(out);
        }
    }

    /**
     * The options of the demo.
     *
     * @param at the address of the backend; null for a temporary directory, which is removed afterwards
     * @param act the number of the only act, or {@link #ALL_ACTS}
     * @param svg the file for the picture; null for none
     * @param replay a file with the events of an earlier demo, which are shown in place of a new one; null for none
     */
    public record Options(
            @Nullable String at,
            int act,
            boolean json,
            @Nullable Path svg,
            @Nullable Path replay) {}

    /**
     * Runs the demo, and returns the exit code.
     *
     * @throws IOException if a file cannot be written
     */
    public static int run(Options options) throws InterruptedException, IOException {
        if (options.svg != null) {
            checkWritable(options.svg);
        }
        Demo demo = new Demo(Terminal.out(), options.json);
        List<Act> acts = acts(options.act);
        if (options.replay != null) {
            demo.replay(EventFile.read(options.replay), acts);
        } else if (options.at != null) {
            demo.atTheEnd(() -> {});
            demo.perform(options.at, acts);
        } else {
            demo.performInDirectory(acts);
        }
        if (options.svg != null) {
            write(options.svg, SvgTimeline.draw(demo.events));
        }
        return demo.expected ? ExitCode.OK : ExitCode.UNEXPECTED;
    }

    private static void write(Path svg, String picture) {
        try {
            Files.writeString(svg, picture);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.IO_ERROR, "Cannot write the SVG file. --svg=" + svg + " reason=" + e.getMessage());
        }
    }

    /** Fails before the demo runs, and not after it, if the picture cannot be written. */
    private static void checkWritable(Path svg) {
        Path there = Files.exists(svg) ? svg : svg.toAbsolutePath().getParent();
        if (there == null || !Files.isWritable(there) || Files.isDirectory(svg)) {
            throw CommandException.usage("Cannot write the SVG file to this path. --svg=" + svg);
        }
    }

    private static List<Act> acts(int number) {
        try {
            return number == ALL_ACTS ? List.of(Act.values()) : List.of(Act.numbered(number));
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    private void replay(List<DemoEvent> recorded, List<Act> acts) {
        List<DemoEvent> ofAct = new ArrayList<>();
        for (DemoEvent event : recorded) {
            if (acts.contains(event.act())) {
                if (event.kind() == Kind.BEGAN) {
                    ofAct.clear();
                }
                ofAct.add(event);
                keeping().see(event);
                if (event.kind() == Kind.ENDED) {
                    keeping().hear(ActOutcome.of(ofAct));
                }
            }
        }
    }

    /** Shows the events, and keeps them for the picture. */
    private DemoEventDisplay keeping() {
        return new DemoEventDisplay() {
            @Override
            public void see(DemoEvent event) {
                events.add(event);
                screen.see(event);
            }

            @Override
            public void hear(ActOutcome outcome) {
                expected &= outcome.expected();
                screen.hear(outcome);
            }

            @Override
            public void passTo(long millis) {
                screen.passTo(millis);
            }
        };
    }

    private void performInDirectory(List<Act> acts) throws InterruptedException, IOException {
        Path directory = Files.createTempDirectory("locker-demo-");
        atTheEnd(() -> remove(directory));
        perform("file:" + directory.resolve("locks"), acts);
    }

    /** Also if the keyboard interrupts the demo: a frozen process would not end by itself. */
    private void atTheEnd(Runnable then) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ActDirector running = play;
            if (running != null) {
                running.close();
            }
            then.run();
        }));
    }

    static void remove(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            Terminal.say("Cannot remove the demo's temporary directory. path=" + directory + " why=" + e);
        }
    }

    private void perform(String at, List<Act> acts) throws InterruptedException, IOException {
        EventLog log = new EventLog(keeping());
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        try (ActDirector performed = new ActDirector(at, log)) {
            play = performed;
            performed.start(acts);
            Future<?> _ = clock.scheduleAtFixedRate(log::tick, TICK, TICK, TimeUnit.MILLISECONDS);
            for (Act act : acts) {
                performed.perform(act);
            }
        } finally {
            clock.shutdownNow();
        }
    }
}

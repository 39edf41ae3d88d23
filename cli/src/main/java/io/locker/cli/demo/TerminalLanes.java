package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.support.TextWidth;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lane for each person and one for the locker, from top to bottom as time goes by, in colours and on 80 columns. Each
 * line is written once, so what was there stays readable.
 */
final class TerminalLanes implements DemoEventDisplay {
    /** The least width of a terminal for it. */
    static final int WIDTH = 80;

    private static final int TIME_WIDTH = 7;
    private static final long STEP = 400;
    private static final String RESET = "\u001b[0m";
    private static final String BOLD = "\u001b[1m";
    private static final String DIM = "\u001b[2m";
    private static final String RED = "\u001b[31m";
    private static final String GREEN = "\u001b[32m";
    private static final String YELLOW = "\u001b[33m";
    private static final String MAGENTA = "\u001b[35m";
    private static final String CYAN = "\u001b[36m";

    private final PrintStream out;
    private final TokenNumbering tokens = new TokenNumbering();
    private final Map<String, LaneState> states = new HashMap<>();
    private List<String> lanes = List.of();
    private long shown;

    TerminalLanes(PrintStream out) {
        this.out = out;
    }

    @Override
    public void see(DemoEvent event) {
        tokens.see(event);
        if (event.kind() == Kind.BEGAN) {
            begin(event.act());
            return;
        }
        passTo(event.atMillis());
        LaneState before = stateOf(event.lane());
        lanes.forEach(lane -> states.put(lane, stateOf(lane).after(event, lane)));
        String doing = EventCaptions.inLane(event, tokens);
        if (!doing.isEmpty()) {
            LaneState after = stateOf(event.lane());
            // What somebody ends is still seen in the line that says so.
            states.put(event.lane(), after == LaneState.AWAY ? before : after);
            shown = event.atMillis();
            print(EventCaptions.seconds(shown), event, doing);
            states.put(event.lane(), after);
        }
    }

    private LaneState stateOf(String lane) {
        return states.getOrDefault(lane, LaneState.AWAY);
    }

    /** Returns the sign for a state, in its colour. */
    private static String bar(LaneState state) {
        return switch (state) {
            case AWAY -> DIM + "·";
            case OPEN -> MAGENTA + "█";
            case WAITS -> YELLOW + "░";
            case HOLDS, TAKEN -> GREEN + "█";
            case ASLEEP -> CYAN + "z";
            case EXPIRED -> RED + "z";
            case LATE -> RED + "█";
            case DEAD -> RED + "x";
        };
    }

    private void begin(Act act) {
        states.clear();
        shown = 0;
        lanes = new ArrayList<>(act.people());
        lanes.add(DemoEvent.LOCKER);
        out.println(BOLD + act.number() + "  " + act.title() + RESET);
        act.captionLines().forEach(out::println);
        StringBuilder heads = new StringBuilder(" ".repeat(TIME_WIDTH));
        lanes.forEach(name -> heads.append(pad(name.equals(DemoEvent.LOCKER) ? "the locker" : name)));
        out.println();
        out.println(BOLD + heads.toString().stripTrailing() + RESET);
    }

    /** Time that passes without an event is seen as well. */
    @Override
    public void passTo(long millis) {
        while (millis - shown >= STEP) {
            shown += STEP;
            print("", null, "");
        }
    }

    private void print(String time, @Nullable DemoEvent event, String doing) {
        StringBuilder line = new StringBuilder(DIM + " ".repeat(TIME_WIDTH - 1 - time.length()) + time + " " + RESET);
        for (String lane : lanes) {
            line.append(bar(stateOf(lane))).append(RESET).append(' ');
            if (event != null && lane.equals(event.lane())) {
                line.append(cell(lane, doing));
            } else if (event != null && lane.equals(DemoEvent.LOCKER)) {
                line.append(EventCaptions.isBad(event) ? RED + BOLD : GREEN);
                line.append(EventCaptions.effect(event, tokens)).append(RESET);
            } else {
                boolean over = event != null && event.kind() == Kind.GRANTED && stateOf(lane) == LaneState.EXPIRED;
                line.append(DIM)
                        .append(cell(lane, over ? "her lease is over" : ""))
                        .append(RESET);
            }
        }
        out.println(line);
    }

    /** The text of a lane, beside its bar. The last lane needs no padding, because nothing follows it. */
    private String cell(String lane, String text) {
        int room = laneWidth() - 2;
        String cut = TextWidth.cut(text, room);
        return lane.equals(DemoEvent.LOCKER) ? cut : TextWidth.pad(cut, room);
    }

    private int laneWidth() {
        return (WIDTH - 1 - TIME_WIDTH) / lanes.size();
    }

    private String pad(String text) {
        return text + " ".repeat(Math.max(0, laneWidth() - text.length()));
    }

    @Override
    public void hear(ActOutcome outcome) {
        out.println();
        out.println(BOLD + (outcome.good() ? GREEN : RED) + outcome.signed() + RESET);
        out.println();
    }
}

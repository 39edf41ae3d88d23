package io.locker.cli.demo;

import io.locker.api.FencingToken;
import io.locker.cli.demo.DemoEvent.Facts;
import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.support.CommandException;
import io.locker.internal.text.UserFile;
import io.locker.ui.text.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The events as JSON, one object a line: written as they happen, and read again to be shown once more. */
final class EventFile implements DemoEventDisplay {
    private static final Pattern FIELD = Pattern.compile("\"([A-Za-z]+)\":(?:\"([^\"]*)\"|([0-9]{1,9})|true|false)");
    private static final Pattern LINE = Pattern.compile("\\{" + FIELD + "(," + FIELD + ")*}");

    private final PrintStream out;
    private DemoEvent last = new DemoEvent(Act.NO_LOCK, 0, DemoEvent.LOCKER, Kind.ENDED, Facts.NONE);

    EventFile(PrintStream out) {
        this.out = out;
    }

    @Override
    public void see(DemoEvent event) {
        last = event;
        if (event.kind() != Kind.ENDED) {
            out.println(fields(event));
        }
    }

    /** The outcome stands in the line that ends the act. */
    @Override
    public void hear(ActOutcome outcome) {
        out.println(fields(last).put("outcome", outcome.text()).put("expected", outcome.expected()));
    }

    private static JsonObject fields(DemoEvent event) {
        Facts facts = event.facts();
        JsonObject json = new JsonObject()
                .put("act", event.act().number())
                .put("atMillis", event.atMillis())
                .put("who", event.who())
                .put("event", event.kind().word());
        if (!facts.token().isEmpty()) {
            json.put("token", facts.token());
        }
        if (!facts.seen().isEmpty()) {
            json.put("seen", facts.seen());
        }
        if (facts.bags() > 0) {
            json.put("bags", facts.bags());
        }
        return event.kind() == Kind.PUT ? json.put("damaged", facts.damaged()) : json;
    }

    /** Reads what was written, and refuses what is something else. */
    static List<DemoEvent> read(Path file) {
        List<String> lines;
        try {
            lines = UserFile.text(file).lines().toList();
        } catch (IOException e) {
            throw CommandException.usage("Cannot read the events. file=" + file + " why=" + e.getMessage());
        }
        List<DemoEvent> events = new ArrayList<>();
        for (String line : lines) {
            try {
                events.add(parse(line));
                checkOrder(events);
            } catch (IllegalArgumentException e) {
                throw CommandException.usage("This line is not a valid demo event, or is out of order. file=" + file
                        + " line=" + (events.size() + 1) + " why=" + e.getMessage());
            }
        }
        if (events.isEmpty()) {
            throw CommandException.usage("The file has no events. file=" + file);
        }
        return events;
    }

    private static DemoEvent parse(String line) {
        if (!LINE.matcher(line).matches()) {
            throw new IllegalArgumentException("the format must be that of locker demo --json");
        }
        Map<String, String> fields = new HashMap<>();
        Matcher field = FIELD.matcher(line);
        while (field.find()) {
            fields.put(field.group(1), field.group(2) == null ? String.valueOf(field.group(3)) : field.group(2));
        }
        Facts facts = new Facts(
                fields.getOrDefault("token", ""),
                fields.getOrDefault("seen", ""),
                number(fields, "bags"),
                number(fields, "damaged"));
        Act act = Act.numbered(number(fields, "act"));
        String who = fields.getOrDefault("who", "");
        if (!who.equals(DemoEvent.LOCKER)
                && !who.equals(Act.GUEST)
                && !act.people().contains(who)) {
            throw new IllegalArgumentException("unknown person: " + who);
        }
        Kind kind = Kind.of(fields.getOrDefault("event", ""));
        if (kind == Kind.GRANTED || !facts.token().isEmpty()) {
            FencingToken.parse(facts.token()); // Validates the token.
        }
        return new DemoEvent(act, number(fields, "atMillis"), who, kind, facts);
    }

    private static int number(Map<String, String> fields, String name) {
        return Integer.parseInt(fields.getOrDefault(name, "0"));
    }

    /** Each act has a beginning, and time does not go back in it. */
    private static void checkOrder(List<DemoEvent> events) {
        DemoEvent now = events.getLast();
        DemoEvent before = events.size() == 1 ? null : events.get(events.size() - 2);
        boolean begins = now.kind() == Kind.BEGAN;
        boolean goesOn = before != null
                && before.kind() != Kind.ENDED
                && before.act() == now.act()
                && before.atMillis() <= now.atMillis();
        if (begins == goesOn) {
            events.remove(events.size() - 1);
            throw new IllegalArgumentException("an act must start with \"began\", and its events must be in order");
        }
    }
}

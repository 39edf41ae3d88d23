package io.locker.cli.demo;

import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.cli.demo.SvgWriter.Anchor;
import io.locker.cli.demo.SvgWriter.Point;
import io.locker.internal.text.ResourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Draws the acts below each other as a picture: a lane for each person and one for the locker, from left to right as
 * time goes by. The same events always give the same picture.
 */
final class SvgTimeline {
    private static final int WIDTH = 840;
    private static final int HEAD = 34;

    private SvgTimeline() {}

    /** Draws a picture of events that begin with the beginning of an act. */
    static String draw(List<DemoEvent> events) {
        SvgWriter acts = new SvgWriter();
        StringBuilder told = new StringBuilder();
        int top = HEAD;
        for (List<DemoEvent> ofAct : split(events)) {
            ActDrawing drawing = new ActDrawing(ofAct, top, WIDTH);
            drawing.draw(acts);
            top += drawing.height();
            Act act = ofAct.getFirst().act();
            told.append("Act ")
                    .append(act.number())
                    .append(", ")
                    .append(act.title())
                    .append(". ");
            told.append(act.caption())
                    .append(" Outcome: ")
                    .append(ActOutcome.of(ofAct).text())
                    .append(". ");
        }
        return new SvgWriter()
                        .raw("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + WIDTH + " " + top
                                + "\" width=\"" + WIDTH + "\" height=\"" + top
                                + "\" role=\"img\" aria-labelledby=\"title what\">")
                        .raw("<title id=\"title\">" + EventCaptions.TITLE + "</title>")
                        .raw("<desc id=\"what\">"
                                + SvgWriter.escape(told.toString().strip()) + "</desc>")
                        .raw(style())
                        .text(new Point(0, 20), Anchor.START, "h", EventCaptions.TITLE)
                + acts.toString() + "</svg>\n";
    }

    private static List<List<DemoEvent>> split(List<DemoEvent> events) {
        List<List<DemoEvent>> acts = new ArrayList<>();
        for (DemoEvent event : events) {
            if (event.kind() == Kind.BEGAN) {
                acts.add(new ArrayList<>());
            }
            acts.getLast().add(event);
        }
        return acts;
    }

    /** Colours and signs. */
    private static String style() {
        return ResourceText.read("timeline.svg", SvgTimeline.class.getResourceAsStream("timeline.svg"))
                .strip();
    }

    /** One act of the picture. */
    private static final class ActDrawing {
        private static final int FIRST_LANE = 56;
        private static final int LANE = 28;
        private static final int BAR = 22;
        private static final int LEFT = 88;

        private final List<DemoEvent> events;
        private final Act act;
        private final int top;
        private final int right;
        private final long lasts;
        private final TokenNumbering tokens = new TokenNumbering();

        ActDrawing(List<DemoEvent> events, int top, int width) {
            this.events = events;
            act = events.getFirst().act();
            this.top = top;
            right = width - 10;
            lasts = Math.max(1, events.getLast().atMillis());
            events.forEach(tokens::see);
        }

        int height() {
            return FIRST_LANE + LANE * (act.people().size() + 1) + 42;
        }

        void draw(SvgWriter svg) {
            svg.text(new Point(0, top + 18), Anchor.START, "a", act.number() + ". " + act.title());
            svg.text(new Point(0, top + 38), Anchor.START, "m", act.caption());
            for (String person : act.people()) {
                drawLane(svg, person, y(person));
            }
            drawLane(svg, DemoEvent.LOCKER, y(DemoEvent.LOCKER));
            drawMarks(svg);
            ActOutcome outcome = ActOutcome.of(events);
            svg.text(
                    new Point(LEFT, y(DemoEvent.LOCKER) + LANE + 14),
                    Anchor.START,
                    outcome.good() ? "o good" : "o bad",
                    outcome.signed());
            Point end = new Point(right, y(DemoEvent.LOCKER) + LANE + 14);
            svg.text(end, Anchor.END, "l m", "took " + EventCaptions.seconds(lasts));
        }

        private int y(String who) {
            int lane = who.equals(DemoEvent.LOCKER)
                    ? act.people().size()
                    : act.people().indexOf(who);
            return top + FIRST_LANE + lane * LANE;
        }

        private int x(long millis) {
            return (int) (LEFT + (right - LEFT) * millis / lasts);
        }

        /** Draws what somebody does from one of his events to the next. */
        private void drawLane(SvgWriter svg, String who, int y) {
            svg.text(new Point(0, y + 16), Anchor.START, "n", who.equals(DemoEvent.LOCKER) ? "the locker" : who);
            svg.line(new Point(LEFT, y + BAR / 2), new Point(right, y + BAR / 2), "t");
            Span span = new Span(LaneState.AWAY, 0, "");
            for (DemoEvent event : events) {
                LaneState next = span.state.after(event, who);
                if (next != span.state) {
                    drawBar(svg, span, event.atMillis(), y);
                    span = new Span(next, event.atMillis(), event.who().equals(who) ? fact(event) : "");
                }
            }
        }

        /** What is worth knowing of a state that an event began. */
        private String fact(DemoEvent event) {
            return switch (event.kind()) {
                case GRANTED ->
                    act.showsTokens() ? ", token " + tokens.number(event.facts().token()) : "";
                case WAITS ->
                    event.facts().bags() > 0
                            ? " with " + EventCaptions.bags(event.facts().bags())
                            : "";
                default -> "";
            };
        }

        /** A state, since when, and what else is known of it. */
        private record Span(LaneState state, long since, String fact) {
            /** What it can be called, the longest first. */
            List<String> labels() {
                String label = state.label();
                return List.of(label + fact, fact.replaceFirst("^, ", ""), label, label.replaceFirst("[ ,].*", ""));
            }
        }

        private void drawBar(SvgWriter svg, Span span, long until, int y) {
            if (span.state == LaneState.AWAY) {
                return;
            }
            int from = x(span.since);
            int width = Math.max(3, x(until) - from - 1);
            String style = span.state.name().toLowerCase(Locale.ROOT);
            svg.box(new Point(from, y), width, BAR, style);
            String label = span.labels().stream()
                    .filter(text -> !text.isEmpty() && SvgWriter.width(text) + 4 <= width)
                    .findFirst()
                    .orElse("");
            if (!label.isEmpty()) {
                svg.text(new Point(from + width / 2, y + 16), Anchor.MIDDLE, "l " + style + "-l", label);
            }
        }

        /** Draws what the locker took or refused, and from whom. */
        private void drawMarks(SvgWriter svg) {
            int y = y(DemoEvent.LOCKER);
            for (DemoEvent event : events) {
                if (event.kind() == Kind.PUT || event.kind() == Kind.REFUSED) {
                    boolean bad = EventCaptions.isBad(event);
                    int x = Math.min(x(event.atMillis()), right - 9);
                    String style = bad ? "bad" : "good";
                    svg.line(new Point(x, y(event.who()) + BAR), new Point(x, y + 3), "w " + style);
                    svg.use(event.kind() == Kind.REFUSED ? "no" : bad ? "broken" : "bag", new Point(x, y + 11), style);
                    drawLabel(svg, event, x, y + 16);
                } else if (event.kind() == Kind.SETTLED) {
                    drawServed(svg, event);
                }
            }
        }

        /** Ends the wait of somebody whose bags another has put in. */
        private void drawServed(SvgWriter svg, DemoEvent event) {
            boolean heldTheLock = events.stream()
                    .anyMatch(
                            other -> other.kind() == Kind.GRANTED && other.who().equals(event.who()));
            if (!heldTheLock) {
                svg.use("bag", new Point(x(event.atMillis()) - 12, y(event.who()) + 11), "good");
            }
        }

        /** Says beside a sign what it means, unless the sign says it all. Without a lock there are too many of them. */
        private void drawLabel(SvgWriter svg, DemoEvent event, int x, int y) {
            boolean bad = EventCaptions.isBad(event);
            if (act != Act.NO_LOCK && (bad || event.facts().bags() > 1)) {
                String effect = event.kind() == Kind.REFUSED
                        ? "refused"
                        : bad
                                ? event.facts().damaged() + " damaged"
                                : EventCaptions.bags(event.facts().bags());
                boolean after = x + 14 + SvgWriter.width(effect) < right;
                Point at = new Point(after ? x + 13 : x - 13, y);
                svg.text(at, after ? Anchor.START : Anchor.END, bad ? "l bad" : "l", effect);
            }
        }
    }
}

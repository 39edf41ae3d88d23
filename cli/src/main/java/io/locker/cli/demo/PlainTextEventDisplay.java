package io.locker.cli.demo;

import java.io.PrintStream;

/** One line for each event, for files and for those who want no colours. */
final class PlainTextEventDisplay implements DemoEventDisplay {
    private final PrintStream out;
    private final TokenNumbering tokens = new TokenNumbering();

    PlainTextEventDisplay(PrintStream out) {
        this.out = out;
    }

    @Override
    public void see(DemoEvent event) {
        tokens.see(event);
        String doing = EventCaptions.doing(event, tokens);
        if (event.kind() == DemoEvent.Kind.BEGAN) {
            Act act = event.act();
            out.println("Act " + act.number() + ": " + act.title());
            act.captionLines().forEach(out::println);
        } else if (!doing.isEmpty()) {
            String effect = EventCaptions.effect(event, tokens);
            out.println("  " + pad(EventCaptions.seconds(event.atMillis()), 7) + pad(event.who(), 8) + doing
                    + (effect.isEmpty() ? "" : "  " + effect));
        }
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    @Override
    public void hear(ActOutcome outcome) {
        out.println("  " + outcome.signed());
        out.println();
    }
}

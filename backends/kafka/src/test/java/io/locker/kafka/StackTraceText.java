package io.locker.kafka;

import java.io.PrintWriter;
import java.io.StringWriter;

/** Renders a failure as it would appear in a log. */
final class StackTraceText {
    private StackTraceText() {}

    static String all(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}

package io.locker.cli.commands;

import java.util.List;
import java.util.Locale;

/** Explains in plain words why a node does not respond. {@code locker cluster status} prints the technical detail. */
final class UnreachableNode {
    private static final String UNEXPLAINED = "The Locker server cannot be reached.";

    private UnreachableNode() {}

    /** Returns the cause of a failure that consists of a sentence, an address and the words of gRPC. */
    static String cause(String failure) {
        if (!failure.startsWith(UNEXPLAINED)) {
            return failure.replaceFirst(" detail=.*", "");
        }
        String detail = failure.replaceFirst(".*? detail=", "").toLowerCase(Locale.ROOT);
        if (detail.contains("connection refused")) {
            return "The node refuses connections; it is stopped, or still starting.";
        }
        if (List.of("deadline", "timed out").stream().anyMatch(detail::contains)) {
            return "The node did not respond in time; it may hang, or be cut off from this machine.";
        }
        return "The connection to the node failed; it may be restarting. Run locker cluster status for the detail.";
    }
}

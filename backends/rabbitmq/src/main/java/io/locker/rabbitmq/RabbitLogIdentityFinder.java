package io.locker.rabbitmq;

import io.locker.api.BackendUnavailableException;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitStreamReader.Arrival;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Determines the creation time of the log in a stream, which distinguishes it from a log in another stream of the same
 * name.
 *
 * <p>The first message that states a time is authoritative, so clients that all find the stream empty still agree.
 * After that message has been dropped, every entry and every snapshot part still carries the time.
 *
 * <p>Offsets cannot tell the two apart, because a recreated stream starts at 0 again.
 */
final class RabbitLogIdentityFinder {
    private final RabbitLogConnection link;
    private final long above;
    private final long deadline;

    RabbitLogIdentityFinder(RabbitLogConnection link, long above, long deadline) {
        this.link = link;
        this.above = above;
        this.deadline = deadline;
    }

    /** Returns the creation time, and creates the log if there is none. */
    long find() throws IOException {
        long end = link.append(Kind.PROBE, "", deadline);
        try (RabbitStreamReader reading = RabbitStreamReader.from(link, "first", link::seen)) {
            boolean begins = false;
            boolean asked = false;
            while (true) {
                Arrival arrival = RabbitLogConnection.take(reading, link, deadline);
                begins |= arrival.offset() == 0;
                RabbitMessage message = arrival.message();
                if (message != null && statesCreationTime(message, begins)) {
                    return message.made();
                }
                if (arrival.offset() >= end && !begins) {
                    throw BackendUnavailableException.lasting(
                            "The stream has dropped its first messages, and no remaining message identifies the log; "
                                    + RabbitErrors.AFTER_RETENTION + ' '
                                    + link.location().shown(),
                            null);
                }
                if (arrival.offset() >= end && !asked) {
                    asked = true;
                    long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
                    link.make(Math.max(now, above + 1), deadline);
                }
            }
        }
    }

    private static boolean statesCreationTime(RabbitMessage message, boolean begins) {
        return begins ? message.kind() == Kind.MADE : message.kind() == Kind.ENTRY || message.kind() == Kind.PART;
    }
}

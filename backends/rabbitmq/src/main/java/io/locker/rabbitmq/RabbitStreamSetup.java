package io.locker.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.setup.NotSetUp;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates the stream, or checks that the existing one is safe to use.
 *
 * <p>AMQP cannot query the arguments of a queue. But RabbitMQ refuses to redeclare a queue with different arguments,
 * and its error names one that differs and its actual value. The arguments are therefore discovered one at a time.
 */
final class RabbitStreamSetup {
    private static final String TYPE = "x-queue-type";
    private static final String MAX_BYTES = "x-max-length-bytes";
    private static final String SEGMENT = "x-stream-max-segment-size-bytes";
    private static final String CLUSTER_SIZE = "x-initial-cluster-size";
    private static final String FILTER_SIZE = "x-stream-filter-size-bytes";
    private static final String LOCATOR = "x-queue-leader-locator";
    private static final Pattern INEQUIVALENT =
            Pattern.compile("inequivalent arg '([^']*)' (?:.*but current is (?:the value )?(none|'([^']*)'))?");

    /** The segment size of a stream that does not set one. */
    private static final long USUAL_SEGMENT = 500_000_000L;

    private static final int SEGMENTS = 20;

    /** The largest segment size that RabbitMQ accepts. */
    private static final long GREATEST_SEGMENT = 3_000_000_000L;

    private final Connection connection;
    private final RabbitAddress location;
    private final Map<String, Object> arguments = new LinkedHashMap<>();

    private RabbitStreamSetup(Connection connection, RabbitAddress location) {
        this.connection = connection;
        this.location = location;
        arguments.put(TYPE, "stream");
        arguments.put(MAX_BYTES, location.maxBytes());
        arguments.put(SEGMENT, Math.min(location.maxBytes() / SEGMENTS, GREATEST_SEGMENT));
    }

    /** Makes sure that the stream exists. Returns its retention limit in bytes; very large if none is known. */
    static long declare(Connection connection, RabbitAddress location, boolean mayCreate) throws IOException {
        if (!mayCreate && !exists(connection, location.stream())) {
            throw NotSetUp.error(location.shown());
        }
        return new RabbitStreamSetup(connection, location).declare();
    }

    private long declare() throws IOException {
        // Each attempt discovers one differing argument, so a few attempts suffice.
        for (int tries = 0; tries < 10; tries++) {
            Channel channel = connection.createChannel();
            if (channel == null) {
                break;
            }
            try {
                channel.queueDeclare(location.stream(), true, false, false, arguments);
                channel.abort();
                return checkedBytes();
            } catch (IOException e) {
                requireRoom(e);
                switch (RabbitErrors.codeOf(e)) {
                    case AMQP.PRECONDITION_FAILED -> {
                        if (!adopt(RabbitErrors.why(e), e)) {
                            return checkedBytes();
                        }
                    }
                    case AMQP.ACCESS_REFUSED -> {
                        requireExisting(e);
                        return Long.MAX_VALUE;
                    }
                    case AMQP.RESOURCE_LOCKED -> throw unsafe("exclusive", "true", e);
                    default -> throw e;
                }
            }
        }
        throw new BackendUnavailableException("The stream could not be inspected. " + location.shown(), null);
    }

    /** Checks that the stream exists. A user who may not declare it uses it as it is. */
    private void requireExisting(IOException refused) throws IOException {
        if (!exists(connection, location.stream())) {
            throw new NotPermittedException(
                    "The stream does not exist, and this RabbitMQ user may not create it. user="
                            + location.login().user() + ' ' + location.shown(),
                    refused);
        }
    }

    /**
     * Throws if the stream could not be created. RabbitMQ checks the user's permission and the limit on queues before
     * it refuses an exclusive stream.
     */
    static void rehearse(Connection connection, RabbitAddress location) throws IOException {
        try {
            connection.createChannel().queueDeclare(location.stream(), false, true, true, Map.of(TYPE, "stream"));
        } catch (IOException e) {
            RabbitStreamSetup setup = new RabbitStreamSetup(connection, location);
            setup.requireRoom(e);
            if (RabbitErrors.codeOf(e) == AMQP.ACCESS_REFUSED) {
                setup.requireExisting(e);
            }
        }
    }

    private void requireRoom(IOException refused) {
        String why = RabbitErrors.why(refused);
        // Only the limits on queues give this text, and a long name cuts off the rest.
        if (why.contains("cannot declare queue '")) {
            throw BackendUnavailableException.lasting(
                    "RabbitMQ has no room for the stream; raise its limit on queues, or delete a queue. "
                            + location.shown() + " why=\"" + why + '"',
                    refused);
        }
    }

    static boolean exists(Connection connection, String stream) throws IOException {
        try {
            Channel channel = connection.createChannel();
            channel.queueDeclarePassive(stream);
            channel.abort();
            return true;
        } catch (IOException e) {
            if (RabbitErrors.codeOf(e) == AMQP.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Adopts the queue's actual value of an argument, or refuses the queue if that is unsafe.
     *
     * @return false if all arguments that matter are known
     */
    private boolean adopt(String said, IOException cause) {
        Matcher matcher = INEQUIVALENT.matcher(said);
        if (!matcher.find()) {
            throw BackendUnavailableException.lasting(
                    "The stream cannot be used. " + location.shown() + " why=\"" + said + '"', cause);
        }
        String argument = matcher.group(1);
        if (matcher.group(2) == null) {
            return adoptUnknown(argument, cause);
        }
        String current = matcher.group(3) == null ? "none" : matcher.group(3);
        boolean number = current.matches("[0-9]{1,18}");
        switch (argument) {
            case MAX_BYTES, SEGMENT, CLUSTER_SIZE, FILTER_SIZE -> {
                if (number) {
                    arguments.put(argument, Long.parseLong(current));
                } else {
                    arguments.remove(argument);
                }
            }
            case LOCATOR -> arguments.put(argument, current);
            default -> throw unsafe(argument, current, cause);
        }
        return true;
    }

    /**
     * Like {@link #adopt}, for a value that was cut off: RabbitMQ ends the text, which has the names, after 255 bytes.
     * It compares the arguments in a fixed order, and the harmless ones last.
     */
    private boolean adoptUnknown(String argument, IOException cause) {
        return switch (argument) {
            case CLUSTER_SIZE, FILTER_SIZE, LOCATOR -> false;
            case MAX_BYTES, SEGMENT -> {
                if (arguments.remove(argument) == null) {
                    throw BackendUnavailableException.lasting(
                            "The stream has other sizes than this client's, and long names of the stream and the"
                                    + " virtual host keep RabbitMQ from reporting them; set maxBytes to its size limit"
                                    + " if its segments are a twentieth of that, or shorten the names. argument="
                                    + argument + ' ' + location.shown(),
                            cause);
                }
                yield true;
            }
            default -> throw unsafe(argument, "unknown", cause);
        };
    }

    private LockException unsafe(String argument, String current, @Nullable Throwable cause) {
        String sentence = argument.equals(TYPE)
                ? "The queue is not a stream; delete it, or choose another name."
                : "The stream has an argument that is not safe for locks; delete it, or choose another name.";
        return BackendUnavailableException.lasting(
                sentence + " argument=" + argument + " value=" + current + ' ' + location.shown(), cause);
    }

    private long checkedBytes() {
        if (!(arguments.get(MAX_BYTES) instanceof Long most)) {
            return Long.MAX_VALUE;
        }
        if (most < RabbitAddress.LEAST_BYTES) {
            throw unsafe(MAX_BYTES, most.toString(), null);
        }
        // RabbitMQ drops whole segments and keeps the last one, which must not be all that the stream retains.
        long segment = arguments.get(SEGMENT) instanceof Long bytes ? bytes : USUAL_SEGMENT;
        if (segment > most / 2) {
            throw unsafe(SEGMENT, Long.toString(segment), null);
        }
        return most;
    }
}

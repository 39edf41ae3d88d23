package io.locker.rabbitmq;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.HostRotation;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.rabbitmq.RabbitConnector.ConnectionWithSocket;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitStreamReader.Arrival;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One connection to RabbitMQ, which is never recovered after a failure.
 *
 * <p>RabbitMQ confirms a message without reporting its offset. Each client therefore reads back its own messages to
 * learn their offsets. A consumer receives only what a majority of the stream's replicas has, which is the same
 * guarantee as a confirm. A subscription that has reached the end of the log sees those messages anyway; while there is
 * none, a separate reader follows the tail.
 */
final class RabbitLogConnection {
    private final RabbitConnector network;
    private final TimeSource time;
    private final ConnectionWithSocket wire;
    private final Connection connection;
    private final Channel publishing;
    private final long maxBytes;
    private final String writer = UUID.randomUUID().toString().substring(0, 18);
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong highest = new AtomicLong(-1);
    private final Map<Long, CompletableFuture<Long>> pending = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<Long, Long> numbersByTag = new ConcurrentSkipListMap<>();
    private final Set<RabbitStreamReader> readers = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable LockException> dead = new AtomicReference<>();
    private final ReentrantLock sending = new ReentrantLock();
    private final ReentrantLock tailMutex = new ReentrantLock();

    @GuardedBy("tailMutex")
    private final Set<RabbitSubscription> live = new HashSet<>();

    @GuardedBy("tailMutex")
    private @Nullable RabbitStreamReader tail;

    private volatile @Nullable String blocked;
    private volatile long logCreatedAt;
    private volatile long awaitsConfirmSince;

    private RabbitLogConnection(RabbitConnector network, ConnectionWithSocket wire) throws IOException {
        this.network = network;
        this.wire = wire;
        time = network.time();
        connection = wire.connection();
        maxBytes = RabbitStreamSetup.declare(connection, network.location(), network.mayCreate());
        connection.addShutdownListener(signal -> fail(RabbitErrors.ended(signal)));
        connection.addBlockedListener(reason -> blocked = reason, () -> blocked = null);
        publishing = openChannel();
        publishing.confirmSelect();
        publishing.addShutdownListener(this::publishingEnded);
        publishing.addReturnListener(this::returned);
        publishing.addConfirmListener(
                (tag, all) -> confirmed(tag, all, false), (tag, all) -> confirmed(tag, all, true));
    }

    /**
     * Connects, makes sure that the stream exists, and determines which log it holds. Tries the nodes in turn, because
     * a node may accept the connection but have no replica of the stream to read from.
     *
     * @param above a new log gets a creation time later than this
     */
    static RabbitLogConnection open(RabbitConnector network, long above, long deadline) {
        HostRotation.Round<HostAddress, BackendUnavailableException> round =
                network.nodes().round(deadline);
        while (round.next()) {
            try {
                RabbitLogConnection opened = open(network, round, above, deadline);
                round.succeeded();
                return opened;
            } catch (BackendUnavailableException e) {
                round.failed(e, e.mayPass() ? Failure.UNREACHABLE : Failure.REFUSED);
                if (!e.mayPass()) {
                    break;
                }
            }
        }
        throw round.error();
    }

    /** Only the login is limited to the node's share of the time, because creating a stream can take longer. */
    private static RabbitLogConnection open(
            RabbitConnector network, HostRotation.Round<HostAddress, ?> round, long above, long deadline) {
        RabbitSocket socket = network.newSocket(round.host());
        TimeSource.Timer watch = network.time().at(deadline, socket::abort);
        ConnectionWithSocket wire = null;
        try {
            wire = network.connect(socket, round.deadline());
            RabbitLogConnection link = new RabbitLogConnection(network, wire);
            link.logCreatedAt = new RabbitLogIdentityFinder(link, above, deadline).find();
            return link;
        } catch (IOException | ShutdownSignalException | LockException e) {
            if (wire != null) {
                Connection over = wire.connection();
                network.threads().execute(() -> over.abort(1_000));
            }
            throw RabbitErrors.unreachable(e, network.location());
        } finally {
            watch.cancel();
        }
    }

    RabbitAddress location() {
        return network.location();
    }

    TimeSource time() {
        return time;
    }

    /** Returns the creation time of the log, in microseconds. */
    long logCreatedAt() {
        return logCreatedAt;
    }

    /** Returns the stream's retention limit in bytes. */
    long maxBytes() {
        return maxBytes;
    }

    /** The greatest offset that was seen; -1 if none was. */
    long highest() {
        return highest.get();
    }

    /** Also asks the connection itself, which knows that it is closed before its listeners are notified. */
    boolean isAlive() {
        return dead.get() == null && connection.isOpen();
    }

    /** Runs a task on a thread that may block. */
    void later(Runnable task) {
        network.threads().execute(task);
    }

    Channel openChannel() throws IOException {
        Channel channel = connection.createChannel();
        if (channel == null) {
            throw new IOException("RabbitMQ allows no more channels on this connection.");
        }
        wire.socket().recordProgress();
        return channel;
    }

    // Closing.

    /** Ends this connection if deliveries or confirms have stopped. An alarm would block a new connection too. */
    void failIfSilent(long silence) {
        RabbitSocket socket = wire.socket();
        boolean unconfirmed = !numbersByTag.isEmpty() && time.nanos() - awaitsConfirmSince >= silence;
        if (blocked == null && (unconfirmed || socket.isSilentFor(silence))) {
            network.nodes().known().reportSilent(socket.node());
            fail(new BackendUnavailableException(
                    "RabbitMQ did not respond in time. node=" + socket.node() + ' '
                            + location().shown(),
                    null));
            socket.abort();
        }
    }

    /** Ends the pending requests, the readers and the connection. Only the first call has an effect. */
    void fail(BackendUnavailableException why) {
        end(why, new OutcomeUnknownException(String.valueOf(why.getMessage()), why));
    }

    private void end(LockException why, LockException underWay) {
        if (!dead.compareAndSet(null, why)) {
            return;
        }
        pending.values().forEach(answer -> answer.completeExceptionally(underWay));
        BackendUnavailableException told = why instanceof BackendUnavailableException unavailable
                ? unavailable
                : new BackendUnavailableException(String.valueOf(why.getMessage()), why);
        List.copyOf(readers).forEach(reading -> reading.end(told));
        later(() -> connection.abort(1_000));
    }

    private void publishingEnded(ShutdownSignalException signal) {
        LockException refused = RabbitErrors.refused(signal, location());
        if (refused == null) {
            fail(RabbitErrors.ended(signal));
        } else {
            // If several messages are in flight, some may have been accepted before the refused one.
            LockException unknown = new OutcomeUnknownException(String.valueOf(refused.getMessage()), signal);
            end(refused, pending.size() == 1 ? refused : unknown);
        }
    }

    /** Closes the connection gracefully, and waits briefly for the broker's response. */
    void close() {
        fail(new BackendUnavailableException("The RabbitMQ client is closed.", null));
        connection.abort(1_000);
    }

    void began(RabbitStreamReader reading) {
        readers.add(reading);
        LockException why = dead.get();
        if (why != null) {
            reading.end(new BackendUnavailableException(String.valueOf(why.getMessage()), why));
        }
    }

    void ended(RabbitStreamReader reading) {
        readers.remove(reading);
    }

    // Writing.

    /** Appends a message, and returns its offset when it is known. */
    long append(Kind kind, String text, long deadline) {
        long number = numbers.incrementAndGet();
        byte[] message = RabbitMessage.write(kind, logCreatedAt, writer + ' ' + number, text);
        return await(number, publish(number, message, deadline), deadline);
    }

    /** Publishes the log's creation time, which counts only if it is the first. Does not wait for the result. */
    void make(long madeAt, long deadline) {
        long number = numbers.incrementAndGet();
        CompletableFuture<Long> _ =
                publish(number, RabbitMessage.write(Kind.MADE, madeAt, writer + ' ' + number, ""), deadline);
    }

    /** Appends the parts of a snapshot, and returns when all are stored. Each part gets a whole request timeout. */
    void appendParts(long index, List<String> parts) {
        long first = numbers.getAndAdd(parts.size()) + 1;
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            RabbitMessage.SnapshotPart part = new RabbitMessage.SnapshotPart(index, i, parts.size());
            byte[] message = RabbitMessage.write(part, logCreatedAt, writer + ' ' + (first + i), parts.get(i));
            answers.add(publish(first + i, message, time.nanos() + network.timeout()));
        }
        for (int i = 0; i < answers.size(); i++) {
            await(first + i, answers.get(i), time.nanos() + network.timeout());
        }
    }

    private CompletableFuture<Long> publish(long number, byte[] message, long deadline) {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        pending.put(number, answer);
        try {
            watchTail(deadline);
            send(number, message, deadline);
            return answer;
        } catch (RuntimeException e) {
            pending.remove(number);
            throw e;
        }
    }

    private void send(long number, byte[] message, long deadline) {
        if (!time.take(deadline, sending)) {
            throw new BackendUnavailableException(
                    "The request timed out waiting for RabbitMQ to accept earlier messages.", null);
        }
        TimeSource.Timer watch = null;
        try {
            LockException why = dead.get();
            if (why != null) {
                throw new BackendUnavailableException(String.valueOf(why.getMessage()), why);
            }
            String alarm = blocked;
            if (alarm != null) {
                throw new BackendUnavailableException(
                        "RabbitMQ is blocking publishers because of a resource alarm. alarm=" + alarm, null);
            }
            watch = time.at(deadline, wire.socket()::abort);
            if (numbersByTag.isEmpty()) {
                awaitsConfirmSince = time.nanos();
            }
            numbersByTag.put(publishing.getNextPublishSeqNo(), number);
            // Mandatory, so that a message to a deleted stream is returned instead of silently dropped.
            publishing.basicPublish("", location().stream(), true, MessageProperties.MINIMAL_PERSISTENT_BASIC, message);
        } catch (IOException e) {
            fail(RabbitErrors.ended(e)); // the next request may come before the driver has noticed
            throw RabbitErrors.lost(e);
        } catch (ShutdownSignalException e) {
            throw RabbitErrors.lost(e);
        } finally {
            if (watch != null) {
                watch.cancel();
            }
            sending.unlock();
        }
    }

    private long await(long number, CompletableFuture<Long> answer, long deadline) {
        try {
            if (!time.await(deadline, answer)) {
                String alarm = blocked;
                throw new OutcomeUnknownException(
                        "RabbitMQ did not respond in time. " + location().shown()
                                + (alarm == null ? "" : " alarm=" + alarm),
                        null);
            }
            return answer.join();
        } catch (CompletionException | CancellationException e) {
            throw e.getCause() instanceof LockException why ? why : e;
        } finally {
            pending.remove(number);
        }
    }

    private void confirmed(long tag, boolean all, boolean refused) {
        Map<Long, Long> done = all ? numbersByTag.headMap(tag, true) : numbersByTag.subMap(tag, true, tag, true);
        if (refused) {
            done.values()
                    .forEach(number -> answer(
                            number,
                            new OutcomeUnknownException(
                                    "RabbitMQ did not accept the message. "
                                            + location().shown(),
                                    null)));
        }
        awaitsConfirmSince = time.nanos();
        done.clear();
    }

    private void returned(Return message) {
        RabbitMessage mine = RabbitMessage.read(message.getBody());
        if (mine != null) {
            answer(
                    mine.number(),
                    new BackendUnavailableException(
                            "The RabbitMQ stream no longer exists. "
                                    + location().shown(),
                            null));
        }
    }

    private void answer(long number, LockException why) {
        CompletableFuture<Long> answer = pending.remove(number);
        if (answer != null) {
            answer.completeExceptionally(why);
        }
    }

    // Reading.

    /** Observes each message that any reader of this connection receives, before the message is consumed. */
    void seen(long offset, @Nullable RabbitMessage message) {
        wire.socket().recordProgress();
        highest.accumulateAndGet(offset, Math::max);
        if (message != null && message.writer().equals(writer)) {
            CompletableFuture<Long> answer = pending.remove(message.number());
            if (answer != null) {
                answer.complete(offset);
            }
        }
    }

    /** Makes sure that some reader follows new messages. */
    private void watchTail(long deadline) {
        if (!time.take(deadline, tailMutex)) {
            throw new BackendUnavailableException(
                    "RabbitMQ did not respond in time. " + location().shown(), null);
        }
        try {
            if (tail == null && live.isEmpty()) {
                tail = RabbitStreamReader.ofTail(this, this::seen);
            }
        } catch (IOException | ShutdownSignalException e) {
            LockException refused = RabbitErrors.refused(e, location());
            throw refused == null ? RabbitErrors.ended(e) : refused;
        } finally {
            tailMutex.unlock();
        }
    }

    /** Registers a subscription that has reached the end of the log, and sees all new messages. */
    void addLive(RabbitSubscription follow) {
        RabbitStreamReader over;
        tailMutex.lock();
        try {
            if (follow.isStopped()) {
                return;
            }
            live.add(follow);
            over = tail;
            tail = null;
        } finally {
            tailMutex.unlock();
        }
        if (over != null) {
            over.close();
        }
    }

    /** Removes a subscription that no longer receives messages. */
    void removeLive(RabbitSubscription follow) {
        tailMutex.lock();
        try {
            if (live.remove(follow) && live.isEmpty() && tail == null) {
                LockException why = new OutcomeUnknownException(
                        "The client no longer follows the log, so the index of the entry is unknown.", null);
                List.copyOf(pending.keySet()).forEach(number -> answer(number, why));
            }
        } finally {
            tailMutex.unlock();
        }
    }

    /** Returns the offset of the first message that the stream still has. */
    long first() {
        long deadline = time.nanos() + network.timeout();
        try (RabbitStreamReader reading = RabbitStreamReader.from(this, "first", this::seen)) {
            return take(reading, this, deadline).offset();
        } catch (IOException | ShutdownSignalException e) {
            throw RabbitErrors.ended(e);
        }
    }

    /** Takes the next message from a reader. */
    static Arrival take(RabbitStreamReader reading, RabbitLogConnection link, long deadline) {
        return Uninterruptibly.until(link.time, deadline, nanos -> Optional.ofNullable(reading.next(nanos)))
                .orElseThrow(() -> new BackendUnavailableException(
                        "RabbitMQ did not deliver the next message in time. "
                                + link.location().shown(),
                        null));
    }
}

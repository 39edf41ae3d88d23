package io.locker.internal.hosts;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which order a client tries the hosts of an address, how long each may take, and which error the caller
 * sees. A host that works moves to the front, and a host that fails moves to the end. Thread-safe; never blocks.
 *
 * <pre>{@code
 * HostRotation.Round<HostPort, IOException> round = hosts.round(deadline);
 * while (round.next()) {
 *     try {
 *         Socket socket = connect(round.host(), round.deadline());
 *         round.succeeded();
 *         return socket;
 *     } catch (IOException e) {
 *         round.failed(e, Failure.UNREACHABLE);
 *     }
 * }
 * throw round.error();
 * }</pre>
 *
 * <p>Some drivers choose among the IP addresses of a name themselves: any JDBC driver behind a {@code DataSource} or a
 * user's {@code socketFactory}, those of databases other than PostgreSQL, MySQL and MariaDB, and MariaDB's on the
 * module path or in a shared class loader. Their addresses should list each host. On DynamoDB and Kafka, one IP address
 * that accepts connections but never responds can make opening a client slow, or make it fail.
 *
 * @param <H> the type of a host, compared with {@code equals}
 */
public final class HostRotation<H> {
    /** Many drivers count in milliseconds, and treat zero as no limit. */
    private static final long MIN_SHARE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final AtomicReference<List<H>> order;
    private final LongSupplier clock;

    /** Why an attempt failed, from the least to the most useful explanation of a round in which all attempts failed. */
    public enum Failure {
        /**
         * The host cannot serve this client, for example because it is a replica. The client should try another host.
         */
        UNSUITABLE,
        /** The host did not accept the connection, closed it, or did not respond in time. */
        UNREACHABLE,
        /** The host responded with an error that probably applies to all hosts, such as a wrong password. */
        REFUSED
    }

    /**
     * Creates a rotation.
     *
     * @param hosts the hosts in their initial order; duplicates are ignored
     * @param clock the monotonic clock of all deadlines, in nanoseconds
     * @throws IllegalArgumentException if there is no host
     */
    public HostRotation(List<H> hosts, LongSupplier clock) {
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("An address must have at least one host.");
        }
        this.order = new AtomicReference<>(List.copyOf(new LinkedHashSet<>(hosts)));
        this.clock = clock;
    }

    /** Returns the hosts in the order in which the next round tries them. The list is immutable and never empty. */
    public List<H> order() {
        return Objects.requireNonNull(order.get());
    }

    /**
     * Moves a host to the end, because an established connection to it has stopped responding. The caller should also
     * discard its other connections to that host. Reporting the same host twice does not skip another host. A host that
     * is not in this rotation is ignored.
     */
    public void reportSilent(H host) {
        move(host, Integer.MAX_VALUE);
    }

    /** Starts a pass over the hosts that must end by the deadline. It is positioned before its first attempt. */
    public <E extends Exception> Round<H, E> round(long deadline) {
        return new Round<>(this, deadline);
    }

    /** Replaces a group of hosts. Those that remain keep their order, and new ones follow the group's first host. */
    void replace(Predicate<H> group, List<H> members) {
        order.updateAndGet(hosts -> {
            Set<H> next = new LinkedHashSet<>();
            for (H host : hosts) {
                if (!group.test(host) || members.contains(host)) {
                    next.add(host);
                }
                if (group.test(host)) {
                    members.stream().filter(member -> !hosts.contains(member)).forEach(next::add);
                }
            }
            return List.copyOf(next);
        });
    }

    private void move(H host, int position) {
        order.updateAndGet(hosts -> {
            int index = Math.min(position, hosts.size() - 1);
            if (hosts.get(index).equals(host) || !hosts.contains(host)) {
                return hosts;
            }
            List<H> moved = new ArrayList<>(hosts);
            moved.remove(host);
            moved.add(index, host);
            return List.copyOf(moved);
        });
    }

    /**
     * One pass over the hosts, for one thread. Each host gets an equal share of the remaining time, so a frozen host
     * leaves time for the others. The first host that was slow to fail gets a second attempt, with the time that the
     * others did not need. The caller may abandon a round, for example after a write with an unknown outcome.
     *
     * @param <E> the type of an attempt's error
     */
    public static final class Round<H, E extends Exception> {
        private final HostRotation<H> rotation;
        private final long roundDeadline;
        private final Deque<H> untried;
        private @Nullable H host;
        private @Nullable H slowHost;
        private long attemptStart;
        private long share;
        private @Nullable E error;
        private Failure errorKind = Failure.UNSUITABLE;
        private boolean errorIsOfUnusedAddress;

        private Round(HostRotation<H> rotation, long deadline) {
            this.rotation = rotation;
            roundDeadline = deadline;
            untried = new ArrayDeque<>(rotation.order());
        }

        /**
         * Advances to the next attempt, unless no host or no time is left. The first call succeeds even after the
         * deadline.
         */
        public boolean next() {
            attemptStart = rotation.clock.getAsLong();
            long remaining = roundDeadline - attemptStart;
            if ((host != null && remaining <= 0) || (untried.isEmpty() && slowHost == null)) {
                return false;
            }
            share = Math.max(MIN_SHARE_NANOS, remaining / Math.max(1, untried.size()));
            if (untried.isEmpty()) {
                host = slowHost;
                slowHost = null;
            } else {
                host = untried.remove();
            }
            return true;
        }

        public H host() {
            return Objects.requireNonNull(host, "next() must be called first.");
        }

        /** Returns when the current attempt must end, on the rotation's clock. */
        public long deadline() {
            return attemptStart + share;
        }

        /** Records that the current host works, so that later rounds start with it. */
        public void succeeded() {
            rotation.move(host(), 0);
        }

        /** Records that the current attempt failed, and moves its host to the end. */
        public void failed(E cause, Failure kind) {
            rotation.reportSilent(host());
            if (error == null || kind.compareTo(errorKind) > 0 || (kind == errorKind && errorIsOfUnusedAddress)) {
                error = cause;
                errorKind = kind;
                errorIsOfUnusedAddress = host instanceof HostAddress address && address.isUnused(cause);
            }
            boolean slow = rotation.clock.getAsLong() - attemptStart > share / 2;
            if (slow && kind == Failure.UNREACHABLE && slowHost == null && !untried.isEmpty()) {
                slowHost = host;
            }
        }

        /** Returns the error of a round whose attempts all failed: the first of the most useful {@link Failure}. */
        public E error() {
            return Objects.requireNonNull(error, "No attempt has failed.");
        }
    }
}

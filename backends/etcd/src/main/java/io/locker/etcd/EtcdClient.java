package io.locker.etcd;

import io.locker.api.BackendUnavailableException;
import io.locker.etcd.EtcdException.Kind;
import io.locker.spi.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Calls a cluster: logs in when etcd asks for it, stays with one member, and goes to the next when that fails. A write
 * is sent again only if it is certain that etcd did not accept it.
 */
final class EtcdClient implements AutoCloseable {
    static final String RANGE = "/v3/kv/range";
    static final String TXN = "/v3/kv/txn";
    private static final String AUTHENTICATE = "/v3/auth/authenticate";

    /** How long the first member gets for a read if there are others, so that a heartbeat finds one in time. */
    private static final long FIRST_ATTEMPT = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Set<Kind> FAULTS_OF_ONE_MEMBER = Set.of(Kind.NOT_ACCEPTED, Kind.MEMBER_UNUSABLE, Kind.UNKNOWN);

    private final EtcdAddress address;
    private final Duration timeout;
    private final TimeSource time;
    private final EtcdHttpTransport transport;
    private final AtomicInteger member = new AtomicInteger();
    private final ReentrantLock loggingIn = new ReentrantLock();
    private volatile String token = "";

    private EtcdClient(EtcdAddress address, Duration timeout, TimeSource time) {
        this.address = address;
        this.timeout = timeout;
        this.time = time;
        transport = new EtcdHttpTransport(address.tls(), hasSeveralMembers() ? timeout.dividedBy(3) : timeout, time);
    }

    /** Reads a key, so that a wrong address, login or permission is told at once. */
    static EtcdClient connect(EtcdAddress address, Duration timeout, TimeSource time) {
        EtcdClient client = new EtcdClient(address, timeout, time);
        try {
            EtcdJsonObject unused = client.range(EtcdRequests.KeyRange.only(address.prefix() + "/"), client.deadline());
            return client;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** The deadline of a call that begins now. */
    long deadline() {
        return time.nanos() + timeout.toNanos();
    }

    /** Reads keys, linearizably. */
    EtcdJsonObject range(EtcdRequests.KeyRange keys, long deadline) {
        return callIdempotent(RANGE, EtcdRequests.range(keys), deadline);
    }

    /** Sends what does no harm if it is done twice; throws BackendUnavailableException. */
    EtcdJsonObject callIdempotent(String path, String json, long deadline) {
        try {
            return call(path, json, true, deadline);
        } catch (EtcdException e) {
            throw e.asUnavailable(address);
        }
    }

    /** Has a transaction carried out at most once; throws BackendUnavailableException or OutcomeUnknownException. */
    EtcdJsonObject commit(String txn, long deadline) {
        try {
            return call(TXN, txn, false, deadline);
        } catch (EtcdException e) {
            throw e.mayHaveWritten() ? e.asUnknownOutcome(address) : e.asUnavailable(address);
        }
    }

    private EtcdJsonObject call(String path, String json, boolean idempotent, long deadline) throws EtcdException {
        if (time.nanos() - deadline >= 0) {
            throw new BackendUnavailableException("No answer came from etcd in time. address=" + address, null);
        }
        try {
            return callMembers(path, json, idempotent, deadline);
        } catch (EtcdException e) {
            if (e.kind() == Kind.UNKNOWN) {
                // A restored cluster does not refuse a token from before. It waits for the Raft index in that token.
                token = "";
            }
            throw e;
        }
    }

    private EtcdJsonObject callMembers(String path, String json, boolean idempotent, long deadline)
            throws EtcdException {
        int members = address.endpoints().size();
        long attemptTimeout = idempotent ? FIRST_ATTEMPT : timeout.toNanos() / 2;
        Map<Integer, EtcdException> unusable = new HashMap<>();
        EtcdException passing = null;
        for (int attempt = 1; ; attempt++) {
            int index = member.get();
            String usedToken = path.equals(AUTHENTICATE) ? "" : token;
            long start = time.nanos();
            try {
                long until = hasSeveralMembers() ? start + Math.min(attemptTimeout, deadline - start) : deadline;
                return transport.post(
                        EtcdHttpTransport.request(address.endpoints().get(index), path, json, usedToken), until);
            } catch (EtcdException e) {
                EtcdAddress.Login login = address.login();
                if (e.kind() == Kind.MEMBER_UNUSABLE) {
                    unusable.put(index, e);
                } else {
                    passing = e;
                }
                if (e.kind() == Kind.UNAUTHENTICATED && login != null && !path.equals(AUTHENTICATE)) {
                    logIn(login, usedToken, deadline);
                } else if (!failOver(index, e) || (e.mayHaveWritten() && !idempotent) || unusable.size() == members) {
                    throw e;
                } else if (attempt % members == 0) {
                    pause(deadline);
                }
                // An attempt without time for its answer would only turn a known outcome into an unknown one.
                if (deadline - time.nanos() < Math.min(2 * PAUSE, timeout.toNanos() / 2)) {
                    throw passing == null ? e : passing.beside(unusable.values());
                }
                attemptTimeout = Math.max(attemptTimeout, 2 * (time.nanos() - start));
            }
        }
    }

    /** Goes to the next member, and says so, if the failure may be that of this one alone. */
    private boolean failOver(int from, EtcdException failure) {
        boolean local = FAULTS_OF_ONE_MEMBER.contains(failure.kind());
        if (local) {
            member.compareAndSet(from, (from + 1) % address.endpoints().size());
        }
        return local;
    }

    private void pause(long deadline) {
        long now = time.nanos();
        boolean unused = time.await(now + Math.min(PAUSE, deadline - now), new CompletableFuture<>());
    }

    /** One thread logs in for all, because etcd takes long to check a password. */
    private void logIn(EtcdAddress.Login login, String refusedToken, long deadline) {
        if (time.take(deadline, loggingIn)) {
            try {
                if (refusedToken.equals(token)) {
                    token = call(AUTHENTICATE, EtcdRequests.authenticate(login), true, deadline)
                            .text("token");
                }
            } catch (EtcdException e) {
                if (e.kind() != Kind.LOGIN_DISABLED) {
                    throw e.asUnavailable(address);
                }
                token = "";
            } finally {
                loggingIn.unlock();
            }
        }
    }

    private boolean hasSeveralMembers() {
        return address.endpoints().size() > 1;
    }

    /** Watches a key at the present member, until the future is done or cancelled. Each message is one line. */
    CompletableFuture<?> watch(String key, Consumer<String> lines) {
        URI endpoint = address.endpoints().get(member.get());
        return transport.stream(
                EtcdHttpTransport.request(endpoint, "/v3/watch", EtcdRequests.watch(key), token), lines);
    }

    @Override
    public void close() {
        transport.close();
    }
}

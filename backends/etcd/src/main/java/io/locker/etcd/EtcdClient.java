package io.locker.etcd;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.locker.api.BackendUnavailableException;
import io.locker.etcd.EtcdException.Kind;
import io.locker.etcd.EtcdTransport.Target;
import io.locker.etcd.proto.Header;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.LoginRequest;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import io.locker.etcd.proto.WatchResponse;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.HostRotation;
import io.locker.internal.store.RevisionCatchUp;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a cluster: logs in, stays with one member, and goes to the next when that fails. A write is sent again only if
 * it is certain that etcd did not accept it.
 */
final class EtcdClient implements AutoCloseable {
    /** Below etcd's default --max-txn-ops of 128. */
    private static final int RANGES_PER_TXN = 125;

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Set<Kind> FAULTS_OF_ONE_MEMBER = Set.of(Kind.NOT_ACCEPTED, Kind.MEMBER_UNUSABLE, Kind.UNKNOWN);

    private final EtcdAddress address;
    private final Duration timeout;
    private final TimeSource time;
    private final EtcdTransport transport;
    private final AddressRotation members;
    private final RevisionCatchUp revisions;
    private final ReentrantLock loggingIn = new ReentrantLock();
    private final LoginBackoff logins;
    private volatile long lastTerm;

    /** Null if the client must log in; empty if it needs no token. */
    private volatile @Nullable String token;

    private EtcdClient(EtcdAddress address, Duration timeout, TimeSource time) {
        this.address = address;
        this.timeout = timeout;
        this.time = time;
        members = new AddressRotation(address.members(), time::nanos);
        logins = new LoginBackoff(time);
        revisions = new RevisionCatchUp(address.toString(), "Restore a snapshot with etcdutl's --bump-revision.", time);
        transport = new EtcdTransport(address.tls(), hasSeveralMembers() ? timeout.dividedBy(3) : timeout, time);
    }

    /** Reads a key, so that a wrong address, login or permission is reported immediately. */
    static EtcdClient connect(EtcdAddress address, Duration timeout, TimeSource time) {
        EtcdClient client = new EtcdClient(address, timeout, time);
        try {
            client.members.refresh(timeout.dividedBy(3));
            client.transport.prepare(client.members.known().order().getFirst());
            client.range(EtcdRequests.KeyRange.only(address.prefix() + "/"), client.deadline());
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
    RangeResponse range(EtcdRequests.KeyRange keys, long deadline) {
        return callIdempotent(EtcdMethods.RANGE, EtcdRequests.range(keys), deadline);
    }

    /** Returns the entries of each group of ranges, with few requests and no write. A group is read at one revision. */
    List<List<KeyValue>> ranges(List<List<EtcdRequests.KeyRange>> groups, long deadline) {
        List<List<KeyValue>> found = new ArrayList<>();
        while (found.size() < groups.size()) {
            List<Operation> reads = new ArrayList<>();
            int end = found.size();
            while (end < groups.size() && reads.size() + groups.get(end).size() <= RANGES_PER_TXN) {
                groups.get(end++).forEach(range -> reads.add(EtcdRequests.get(range)));
            }
            TxnResponse response = callIdempotent(EtcdMethods.TXN, EtcdRequests.txn(reads), deadline);
            if (response.getResultsCount() != reads.size()) {
                throw new BackendUnavailableException("The response from etcd is incomplete. address=" + address, null);
            }
            int result = 0;
            for (List<EtcdRequests.KeyRange> group : groups.subList(found.size(), end)) {
                List<KeyValue> entries = new ArrayList<>();
                for (int i = 0; i < group.size(); i++) {
                    entries.addAll(response.getResults(result++).getRange().getKvsList());
                }
                found.add(entries);
            }
        }
        return found;
    }

    long highestRevision() {
        return revisions.highest();
    }

    /** Records the revision of a watch's event, from which a token may come. An event may be late. */
    void observeEvent(long revision) {
        revisions.observe(0, revision);
    }

    /** Returns the Raft term of a recent response. The cluster may have moved on since. */
    long lastTerm() {
        return lastTerm;
    }

    /** If etcd has lost data, writes to a key until the revision is above all that this client has seen. */
    void catchUp(String key, long deadline) {
        revisions.catchUp(
                deadline,
                () -> callIdempotent(
                                EtcdMethods.TXN,
                                EtcdRequests.txn(List.of(EtcdRequests.put(key, new byte[0]))),
                                deadline)
                        .getHeader()
                        .getRevision());
    }

    /** Sends an idempotent request; throws BackendUnavailableException if it fails. */
    <Q extends Message, R extends Message> R callIdempotent(MethodDescriptor<Q, R> method, Q request, long deadline) {
        try {
            return call(method, request, true, deadline);
        } catch (EtcdException e) {
            throw e.asUnavailable(address);
        }
    }

    /** Sends a request once, to the given member and no other. */
    <Q extends Message, R extends Message> R callMember(HostAddress member, MethodDescriptor<Q, R> method, Q request)
            throws EtcdException {
        return transport.call(new Target(member, token(deadline())), method, request, deadline());
    }

    /** Executes a transaction at most once; throws BackendUnavailableException or OutcomeUnknownException. */
    TxnResponse commit(TxnRequest txn, long deadline) {
        try {
            return call(EtcdMethods.TXN, txn, false, deadline);
        } catch (EtcdException e) {
            throw e.mayHaveWritten() ? e.asUnknownOutcome(address) : e.asUnavailable(address);
        }
    }

    private <Q extends Message, R extends Message> R call(
            MethodDescriptor<Q, R> method, Q request, boolean idempotent, long deadline) throws EtcdException {
        if (time.nanos() - deadline >= 0) {
            throw new BackendUnavailableException("The request to etcd timed out. address=" + address, null);
        }
        try {
            long highest = revisions.highest();
            R response = callMembers(method, request, idempotent, deadline);
            if (EtcdStaleReads.mayBeStale(request, response, highest)) {
                response = readThroughLog(request, response, deadline);
            }
            if (response instanceof RangeResponse range) {
                observe(highest, range.getHeader());
            } else if (response instanceof TxnResponse txn) {
                observe(highest, txn.getHeader());
            }
            return response;
        } catch (EtcdException e) {
            if (e.kind() == Kind.UNKNOWN) {
                // A restored cluster does not refuse a token from before. It waits for the Raft index in that token.
                token = null;
            }
            throw e;
        }
    }

    /** A user who may only read cannot do this, but cannot act on a stale read either. */
    private <R extends Message> R readThroughLog(Message read, R suspect, long deadline) throws EtcdException {
        try {
            TxnRequest txn = EtcdStaleReads.throughLog(read, address.prefix() + "/");
            return EtcdStaleReads.replace(suspect, callMembers(EtcdMethods.TXN, txn, true, deadline));
        } catch (EtcdException e) {
            if (e.kind() == Kind.DENIED) {
                return suspect;
            }
            throw e;
        }
    }

    private void observe(long highestBefore, Header header) {
        revisions.observe(highestBefore, header.getRevision());
        lastTerm = header.getRaftTerm();
    }

    private <Q extends Message, R extends Message> R callMembers(
            MethodDescriptor<Q, R> method, Q request, boolean idempotent, long deadline) throws EtcdException {
        boolean isLogin = request instanceof LoginRequest;
        Map<HostPort, EtcdException> unusable = new HashMap<>();
        Set<HostAddress> failed = new HashSet<>();
        EtcdException passing = null;
        HostRotation.Round<HostAddress, EtcdException> round = null;
        while (true) {
            String usedToken = isLogin ? "" : token(deadline);
            round = nextAttempt(round, deadline);
            HostAddress tried = round.host();
            try {
                R response = transport.call(
                        new Target(tried, usedToken),
                        method,
                        request,
                        idempotent ? round.deadline() : writeDeadline(deadline));
                round.succeeded();
                return response;
            } catch (EtcdException e) {
                if (e.kind() == Kind.MEMBER_UNUSABLE) {
                    unusable.put(tried.name(), e);
                } else {
                    passing = e;
                }
                if (!isLogin && needsLogin(e, usedToken)) {
                    discardToken(usedToken);
                    round = null;
                } else if (FAULTS_OF_ONE_MEMBER.contains(e.kind())) {
                    round.failed(e, HostRotation.Failure.UNREACHABLE);
                    failed.add(tried);
                    members.refresh(Duration.ZERO);
                } else {
                    throw e;
                }
                if (e.mayHaveWritten() && !idempotent) {
                    throw e;
                }
                if (members.known().order().stream()
                        .allMatch(member -> failed.contains(member) && unusable.containsKey(member.name()))) {
                    throw unusable.getOrDefault(tried.name(), e);
                }
                // An attempt without time for its response would only turn a known outcome into an unknown one.
                if (deadline - time.nanos() < Math.min(2 * PAUSE, timeout.toNanos() / 2)) {
                    throw passing == null ? e : passing.beside(unusable.values());
                }
            }
        }
    }

    /** Advances to the next member. After the last one, pauses and starts a new round. */
    private HostRotation.Round<HostAddress, EtcdException> nextAttempt(
            HostRotation.@Nullable Round<HostAddress, EtcdException> round, long deadline) {
        if (round != null) {
            if (round.next()) {
                return round;
            }
            pause(deadline);
        }
        return nextAttempt(members.known().round(deadline), deadline);
    }

    /** A write that times out cannot be sent to the next member, so it gets more than an equal share of the time. */
    private long writeDeadline(long deadline) {
        long now = time.nanos();
        return hasSeveralMembers() ? now + Math.min(timeout.toNanos() / 2, deadline - now) : deadline;
    }

    private void pause(long deadline) {
        long now = time.nanos();
        Uninterruptibly.pauseUntil(time, now + Math.min(PAUSE, deadline - now));
    }

    /** Without a token, etcd may use the name in the client's certificate as the user, and deny access. */
    private boolean needsLogin(EtcdException failure, String usedToken) {
        return address.login() != null
                && (failure.kind() == Kind.UNAUTHENTICATED || (failure.kind() == Kind.DENIED && usedToken.isEmpty()));
    }

    /** A race with another thread's login costs only one more login. */
    private void discardToken(String refused) {
        if (refused.equals(token)) {
            token = null;
        }
    }

    /** Returns the token to send. One thread logs in for all, because etcd is slow to check a password. */
    private String token(long deadline) {
        Credentials login = address.login();
        String current = token;
        if (login == null || current != null) {
            return Objects.requireNonNullElse(current, "");
        }
        if (!time.take(deadline, loggingIn)) {
            throw new BackendUnavailableException("The login to etcd timed out. address=" + address, null);
        }
        try {
            current = Objects.requireNonNullElseGet(token, () -> logIn(login, deadline));
            token = current;
            return current;
        } finally {
            loggingIn.unlock();
        }
    }

    private String logIn(Credentials login, long deadline) {
        String password = Objects.requireNonNull(login.password());
        logins.check(password);
        String granted = "";
        try {
            granted = call(EtcdMethods.LOGIN, EtcdRequests.login(login.user(), password), true, deadline)
                    .getToken();
        } catch (EtcdException e) {
            if (e.kind() != Kind.LOGIN_DISABLED) {
                BackendUnavailableException failure = e.asUnavailable(address);
                logins.failed(password, failure);
                throw failure;
            }
        }
        logins.succeeded();
        return granted;
    }

    private boolean hasSeveralMembers() {
        return address.endpoints().size() > 1;
    }

    /** Watches a key at the present member, as {@link EtcdTransport#watch} does. */
    CompletableFuture<?> watch(String key, Consumer<WatchResponse> responses) {
        Target target = new Target(members.known().order().getFirst(), Objects.requireNonNullElse(token, ""));
        return transport.watch(target, EtcdRequests.watch(key), responses);
    }

    /** Closes the connections. The next call opens a new one. */
    void disconnect() {
        transport.disconnect();
    }

    @Override
    public void close() {
        transport.close();
    }
}

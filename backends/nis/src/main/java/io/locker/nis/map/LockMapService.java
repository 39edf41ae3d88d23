package io.locker.nis.map;

import io.locker.Locker;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.nis.rpc.RpcProgram;
import io.locker.nis.rpc.RpcServer;
import io.locker.nis.rpc.XdrReader;
import io.locker.nis.rpc.XdrWriter;
import io.locker.nis.rpc.YpConstants;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** The procedures of a NIS server with one domain and the single map {@code locks.byname}. None changes a lock. */
public final class LockMapService {
    /** The maximum size in bytes of the whole map, which is assembled in memory. */
    private static final int LARGEST_MAP = 1 << 20;

    private final LockMap map;
    private final String domain;
    private final String master;
    private final Consumer<String> warnings;

    /**
     * Creates the service.
     *
     * @param locker the client whose locks the map shows
     * @param master the name of this machine, for clients that ask for the map's master
     * @param warnings the callback that receives the reason for a failed request, which NIS cannot report to its client
     */
    public LockMapService(Locker locker, String domain, String master, Consumer<String> warnings) {
        this.map = new LockMap(locker);
        this.domain = domain;
        this.master = master;
        this.warnings = warnings;
    }

    /** Returns the service with which an {@link RpcServer} serves the map to the given clients. */
    public RpcServer.Service servedTo(Predicate<InetAddress> clients) {
        IntFunction<XdrWriter> noValue = status -> value(status, "");
        Map<Integer, RpcProgram.Procedure> udp = new HashMap<>();
        udp.put(YpConstants.NULL, in -> Optional.of(new XdrWriter()));
        udp.put(YpConstants.DOMAIN, in -> Optional.of(new XdrWriter().bool(isOurDomain(in))));
        udp.put(
                YpConstants.DOMAIN_NONACK,
                in -> isOurDomain(in) ? Optional.of(new XdrWriter().bool(true)) : Optional.empty());
        udp.put(YpConstants.MAPLIST, in -> Optional.of(mapList(in)));
        udp.put(YpConstants.MATCH, onMap(in -> match(in.readString()), noValue));
        udp.put(YpConstants.FIRST, onMap(in -> next("", YpConstants.NOKEY), LockMapService::noEntry));
        udp.put(YpConstants.NEXT, onMap(in -> next(in.readString(), YpConstants.NOMORE), LockMapService::noEntry));
        udp.put(YpConstants.MASTER, onMap(in -> value(YpConstants.TRUE, master), noValue));
        udp.put(YpConstants.ORDER, onMap(in -> order(), status -> new XdrWriter().ints(status, 0)));
        Map<Integer, RpcProgram.Procedure> tcp = new HashMap<>(udp);
        tcp.put(YpConstants.ALL, onMap(in -> all(), LockMapService::endOfAll));
        return new RpcServer.Service(YpConstants.YPSERV, Map.copyOf(tcp), Map.copyOf(udp), clients);
    }

    /** A query that computes its response from the arguments after the domain and the map. */
    private interface Query {
        XdrWriter answer(XdrReader arguments) throws ProtocolException;
    }

    private RpcProgram.Procedure onMap(Query query, IntFunction<XdrWriter> failure) {
        return in -> {
            if (!isOurDomain(in)) {
                return Optional.of(failure.apply(YpConstants.NODOM));
            }
            try {
                return Optional.of(
                        in.readString().equals(LockMap.NAME) ? query.answer(in) : failure.apply(YpConstants.NOMAP));
            } catch (LockException e) {
                warnings.accept(String.valueOf(e.getMessage()));
                return Optional.of(failure.apply(YpConstants.YPERR));
            }
        };
    }

    private boolean isOurDomain(XdrReader in) throws ProtocolException {
        return in.readString().equals(domain);
    }

    private XdrWriter mapList(XdrReader in) throws ProtocolException {
        return isOurDomain(in)
                ? new XdrWriter()
                        .ints(YpConstants.TRUE)
                        .bool(true)
                        .strings(LockMap.NAME)
                        .bool(false)
                : new XdrWriter().ints(YpConstants.NODOM).bool(false);
    }

    /** Returns the order number, which is the map's build time; this map is always freshly built. */
    private static XdrWriter order() {
        return new XdrWriter().ints(YpConstants.TRUE, (int) Instant.now().getEpochSecond());
    }

    private XdrWriter match(String key) {
        return map.get(key).map(found -> value(YpConstants.TRUE, found)).orElseGet(() -> value(YpConstants.NOKEY, ""));
    }

    private XdrWriter next(String after, int statusAtEnd) {
        XdrWriter out = new XdrWriter();
        map.scan(after, (key, value) -> {
            out.append(entry(key, value));
            return false;
        });
        return out.size() == 0 ? noEntry(statusAtEnd) : out;
    }

    private XdrWriter all() {
        XdrWriter out = new XdrWriter();
        map.scan("", (key, value) -> out.bool(true).append(entry(key, value)).size() <= LARGEST_MAP);
        if (out.size() > LARGEST_MAP) {
            throw new LimitReachedException(
                    "The map is too large to list; use ypmatch, or locker ls. limit=" + LARGEST_MAP);
        }
        return out.append(endOfAll(YpConstants.NOMORE));
    }

    private static XdrWriter value(int status, String value) {
        return new XdrWriter().ints(status).strings(value);
    }

    /** On the wire the value comes before its key. */
    private static XdrWriter entry(String key, String value) {
        return value(YpConstants.TRUE, value).strings(key);
    }

    private static XdrWriter noEntry(int status) {
        return value(status, "").strings("");
    }

    private static XdrWriter endOfAll(int status) {
        return new XdrWriter().bool(true).append(noEntry(status)).bool(false);
    }
}

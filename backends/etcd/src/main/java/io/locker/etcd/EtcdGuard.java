package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.TxnResponse;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A guard that changes keys in etcd only if no later holder of the lock has presented its fencing token. The lock may
 * be on any backend.
 *
 * <p>The guard keeps the greatest token of each resource in the key {@code PREFIX/fences/RESOURCE}. One transaction
 * compares it, raises it and makes the changes. These keys must not be deleted while a holder may still write.
 *
 * <p>All methods may be called from any thread, and block for at most the request timeout.
 */
public final class EtcdGuard implements AutoCloseable {
    private final EtcdClient client;
    private final String fences;

    private EtcdGuard(EtcdClient client, String fences) {
        this.client = client;
        this.fences = fences;
    }

    /**
     * Connects to etcd.
     *
     * @param address an address of the backend {@code etcd:}, such as {@code etcd://one,two,three:2379}
     * @param requestTimeout the timeout of each call; must be positive
     * @return the guard, which the caller closes
     * @throws IllegalArgumentException if the address or the timeout is invalid
     * @throws BackendUnavailableException if etcd cannot be reached or used; a retry is safe
     */
    public static EtcdGuard open(String address, Duration requestTimeout) {
        if (requestTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "The request timeout must be at least 1 ms. requestTimeout=" + requestTimeout);
        }
        EtcdAddress parsed = EtcdAddress.of(BackendUri.parse(address));
        return new EtcdGuard(
                EtcdClient.connect(parsed, requestTimeout, TimeSource.system()), parsed.prefix() + "/fences/");
    }

    /**
     * Records a token without changing anything else, so that no earlier holder can change the resource any more. Call
     * it before you read what you are going to change.
     *
     * @param offer the resource and the token
     * @throws StaleTokenException if a later holder has presented its token
     * @throws LockException if etcd fails; a retry is safe
     */
    public void show(Offer offer) {
        write(offer, Map.of(), Set.of());
    }

    /**
     * Atomically puts and deletes keys, unless a later holder has presented its token for the resource. With etcd's
     * default settings, the limit is 127 keys.
     *
     * @param offer the resource and the token
     * @param puts the keys to set, with their new values; no prefix is added to the keys
     * @param deletes the keys to delete, which must not be in {@code puts}; no prefix is added to them
     * @throws StaleTokenException if a later holder has presented its token; nothing was changed
     * @throws BackendUnavailableException if etcd cannot be reached or rejects the request; nothing was changed
     * @throws OutcomeUnknownException if the changes may have been made; the guard does not retry
     */
    public void write(Offer offer, Map<String, byte[]> puts, Set<String> deletes) {
        String fence = fences + offer.resource();
        // etcd compares bytes, so all tokens have the same number of digits.
        byte[] token =
                String.format(Locale.ROOT, "%019d", offer.token().value()).getBytes(UTF_8);
        List<Operation> changes = new ArrayList<>(List.of(EtcdRequests.put(fence, token)));
        puts.forEach((key, value) -> changes.add(EtcdRequests.put(key, value)));
        deletes.forEach(key -> changes.add(EtcdRequests.delete(key)));
        Operation readFence = EtcdRequests.get(EtcdRequests.KeyRange.only(fence));
        TxnResponse response = client.commit(
                EtcdRequests.txn(List.of(EtcdRequests.valueGreater(fence, token)), List.of(readFence), changes),
                client.deadline());
        if (response.getSucceeded()) {
            throw new StaleTokenException(
                    offer,
                    storedToken(
                            fence,
                            EtcdLockKeys.found(response).getFirst().getValue().toStringUtf8()));
        }
    }

    private static FencingToken storedToken(String fence, String value) {
        try {
            return new FencingToken(Long.parseLong(value));
        } catch (IllegalArgumentException e) {
            throw BackendUnavailableException.lasting(
                    "The guard's key does not contain a valid fencing token; choose another prefix. key=" + fence, e);
        }
    }

    /** Releases the guard's connections and threads. A second call does nothing. */
    @Override
    public void close() {
        client.close();
    }
}

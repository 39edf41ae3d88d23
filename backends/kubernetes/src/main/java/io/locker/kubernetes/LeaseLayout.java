package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.grack.nanojson.JsonWriter;
import io.locker.internal.text.Digests;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How items are stored as Leases, whose names begin with the prefix, and the requests for them.
 *
 * <p>A key is too long for a name, so a Lease is named by its hash, and has key and value in annotations. A version is
 * the Lease's UID and resource version. With the resource version alone, an update would recreate a deleted Lease.
 *
 * <p>The resource version is not the lock's revision. Kubernetes promises no bound for it, and a revision must be less
 * than 2^53.
 *
 * <p>The {@code spec} is empty. The server does not expire Leases, and other programs should not take Locker's for an
 * election.
 *
 * <p>A label repeats the hash of the name. A field selector matches one name, but a label selector matches a set. A
 * Lease that such a list lacks is read by name, because a stored Lease may lack the label.
 *
 * <p>Each lock and each session is a Lease. One further Lease, {@code PREFIX-f-HASH}, stays for good, and keeps the
 * fencing tokens rising. Each Lease has this metadata:
 *
 * <pre>{@code
 * name          PREFIX-KIND-HASH, with 160 bits of the key's SHA-256
 * labels        locker.io/prefix, locker.io/kind, locker.io/hash (optional),
 *               and wake.locker.io/ID for each session that the last write wakes
 * annotations   locker.io/key, locker.io/value
 * }</pre>
 *
 * <p>{@code kubectl get leases -l locker.io/prefix=locker} lists Locker's Leases.
 */
record LeaseLayout(String namespace, String prefix) {
    /** All annotations of an object have 256 KiB together. The rest is for the key and the names. */
    static final int MAX_VALUE_BYTES = 255 * 1024;

    private static final String PREFIX_LABEL = "locker.io/prefix";
    private static final String KIND_LABEL = "locker.io/kind";
    private static final String HASH_LABEL = "locker.io/hash";
    private static final String SUBSCRIBER_LABEL = "wake.locker.io/";
    private static final String KEY = "locker.io/key";
    private static final String VALUE = "locker.io/value";
    private static final int HASH_BYTES = 20;

    String name(String key) {
        return prefix + "-" + key.charAt(0) + "-" + hash(key);
    }

    private static String hash(String key) {
        return Digests.sha256(key.getBytes(UTF_8)).substring(0, 2 * HASH_BYTES);
    }

    /** Without a resource version, a read is never stale. */
    ApiRequest get(String key) {
        return new ApiRequest("get", path("/" + name(key)), "");
    }

    /** Selects by a label, because a selector can name only one Lease. Not every client writes that label. */
    ApiRequest getAll(Set<String> keys) {
        String hashes = keys.stream().map(LeaseLayout::hash).collect(Collectors.joining(","));
        return new ApiRequest("list", path(select(HASH_LABEL + " in (" + hashes + ")")), "");
    }

    ApiRequest put(Put put) {
        Map<String, String> labels = new HashMap<>();
        labels.put(PREFIX_LABEL, prefix);
        labels.put(KIND_LABEL, put.key().substring(0, 1));
        labels.put(HASH_LABEL, hash(put.key()));
        put.subscribers().forEach(subscriber -> labels.put(SUBSCRIBER_LABEL + subscriber, ""));
        Map<String, Object> metadata = new HashMap<>();
        metadata.put("name", name(put.key()));
        metadata.put("labels", labels);
        metadata.put("annotations", Map.of(KEY, put.key(), VALUE, put.value()));
        // One empty entry stops the server from recording an owner for each label and annotation.
        metadata.put("managedFields", List.of(Map.of()));
        String expected = put.expectedVersion();
        if (expected != null) {
            metadata.putAll(preconditions(expected));
        }
        String lease = JsonWriter.string(
                Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata", metadata));
        return expected == null
                ? new ApiRequest("create", path(""), lease)
                : new ApiRequest("update", path("/" + name(put.key())), lease);
    }

    ApiRequest delete(String key, String version) {
        return new ApiRequest(
                "delete", path("/" + name(key)), JsonWriter.string(Map.of("preconditions", preconditions(version))));
    }

    /** Requests the Leases of a kind; the position is empty, or from the previous response. */
    ApiRequest list(char kind, String position, int limit) {
        String query = select(KIND_LABEL + "=" + kind) + "&limit=" + limit;
        return new ApiRequest("list", path(query + "&continue=" + URLEncoder.encode(position, UTF_8)), "");
    }

    /** Requests the changes from any recent state on, which unlike a position cannot be too old. */
    ApiRequest watch(String subscriber, long seconds) {
        String query = select(SUBSCRIBER_LABEL + subscriber) + "&watch=true&resourceVersion=0";
        return new ApiRequest("watch", path(query + "&timeoutSeconds=" + seconds), "");
    }

    /** Returns the item in a Lease; empty if Locker did not write the Lease under this name. */
    Optional<Item> item(Node lease) {
        Node metadata = lease.get("metadata");
        String key = metadata.text("annotations", KEY);
        String value = metadata.text("annotations", VALUE);
        String uid = metadata.text("uid");
        String resourceVersion = metadata.text("resourceVersion");
        return List.of(key, value, uid, resourceVersion).contains("")
                        || !metadata.text("name").equals(name(key))
                ? Optional.empty()
                : Optional.of(new Item(key, value, uid + "/" + resourceVersion));
    }

    /** The server takes an empty precondition for none, so a text that is no version must not be sent. */
    static boolean isVersion(String text) {
        return text.matches("[^/]+/[^/]+");
    }

    private static Map<String, String> preconditions(String version) {
        int slash = version.indexOf('/');
        return Map.of("uid", version.substring(0, slash), "resourceVersion", version.substring(slash + 1));
    }

    private String select(String condition) {
        return "?labelSelector=" + URLEncoder.encode(PREFIX_LABEL + "=" + prefix + "," + condition, UTF_8);
    }

    private String path(String rest) {
        return "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases" + rest;
    }
}

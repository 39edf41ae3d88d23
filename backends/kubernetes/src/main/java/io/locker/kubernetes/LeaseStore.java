package io.locker.kubernetes;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.versioned.AbstractVersionedStore;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A versioned store in the Leases of one namespace.
 *
 * <p>For a fresh read, a get or list has no {@code resourceVersion}. A watch can carry a grant, but only a committed
 * one.
 */
final class LeaseStore extends AbstractVersionedStore {
    private static final int CONNECTIONS = 4;
    private static final int HEARTBEAT_CONNECTIONS = 2;
    private static final int LEASES_PER_RESPONSE = 200;

    /** To select by label, the server examines all Leases of the namespace, which is too costly for a few keys. */
    private static final int MIN_BATCH = 32;

    /** The header {@code Date} has whole seconds, and the clocks of a cluster's API servers may differ by one more. */
    private static final Duration CLOCK_RESOLUTION = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final LeaseLayout layout;
    private final StoreRunner runner;
    private final ServerClock clock;
    private final ApiErrors errors;
    private final ApiClient api;
    private final LeaseFeed feed;

    LeaseStore(Cluster cluster, String prefix, OpenRequest request) {
        this(cluster, prefix, request, new StoreRunner("kubernetes", request, CONNECTIONS, HEARTBEAT_CONNECTIONS));
    }

    private LeaseStore(Cluster cluster, String prefix, OpenRequest request, StoreRunner runner) {
        super(runner);
        this.runner = runner;
        this.cluster = cluster;
        layout = new LeaseLayout(cluster.namespace(), prefix);
        clock = new ServerClock(request.time(), CLOCK_RESOLUTION);
        errors = new ApiErrors(cluster.toString(), request.time());
        api = new ApiClient(cluster, request, clock, errors);
        feed = new LeaseFeed(api, layout, errors, request.time());
    }

    /** Reads the address and the credentials, and does not connect. */
    static LeaseStore of(OpenRequest request) {
        KubernetesAddress address = KubernetesAddress.of(request);
        Cluster cluster = ClusterLocator.ofThisProcess().locate(address, request);
        return new LeaseStore(cluster, address.prefix(), request);
    }

    Cluster cluster() {
        return cluster;
    }

    /** Sends a request that changes nothing. */
    ApiResponse call(ApiRequest request, Duration timeout) {
        return runner.run(StoreRunner.Kind.READ, timeout, attempt -> api.call(request, attempt));
    }

    ApiResponse readiness(Duration timeout) {
        return api.readiness(api.login(), timeout);
    }

    @Override
    protected Optional<Item> get(String key, Attempt attempt) {
        ApiRequest request = layout.get(key);
        ApiResponse response = api.call(request, attempt);
        if (response.status() == 404) {
            return Optional.empty();
        }
        Optional<Item> item = layout.item(response.body());
        if (item.isEmpty() && response.body().text("kind").equals("Lease")) {
            throw BackendUnavailableException.lasting(
                    "Another program has written a Lease with one of Locker's names; delete it, or use another prefix."
                            + " lease=" + layout.name(key) + " " + cluster,
                    null);
        }
        return Optional.of(item.orElseThrow(() -> errors.of(request, response)));
    }

    @Override
    protected Optional<String> put(Put put, Attempt attempt) {
        if (put.expectedVersion() != null && !LeaseLayout.isVersion(put.expectedVersion())) {
            return Optional.empty();
        }
        ApiRequest request = layout.put(put);
        ApiResponse response = api.call(request, attempt);
        if (response.isConditionFailure()) {
            return Optional.empty();
        }
        return Optional.of(layout.item(response.body())
                .orElseThrow(() -> errors.of(request, response))
                .version());
    }

    @Override
    protected boolean delete(String key, String expectedVersion, Attempt attempt) {
        if (!LeaseLayout.isVersion(expectedVersion)) {
            return false;
        }
        ApiRequest request = layout.delete(key, expectedVersion);
        ApiResponse response = api.call(request, attempt);
        if (response.isSuccess() && !response.body().text("status").equals("Success")) {
            // Such as the Lease itself, which stays until another program has removed its finalizer.
            throw errors.of(request, response);
        }
        return response.isSuccess();
    }

    /** The server lists by name, which is a hash, so each page reads all Leases of the kind. */
    @Override
    protected List<Item> list(String prefix, String after, int limit, Attempt attempt) {
        List<Item> all = new ArrayList<>();
        String cursor = "";
        do {
            ScanPage page = scan(prefix, cursor, LEASES_PER_RESPONSE, attempt);
            all.addAll(page.items());
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        return all.stream()
                .filter(item -> item.key().compareTo(after) > 0)
                .sorted(Comparator.comparing(Item::key))
                .limit(limit)
                .toList();
    }

    @Override
    public boolean hasKeyOrder() {
        return false;
    }

    @Override
    protected ScanPage scan(String prefix, String cursor, int limit, Attempt attempt) {
        Node list = leases(layout.list(prefix.charAt(0), cursor, Math.min(limit, LEASES_PER_RESPONSE)), attempt);
        return new ScanPage(
                items(list).filter(item -> item.key().startsWith(prefix)).toList(), list.text("metadata", "continue"));
    }

    @Override
    public int minBatch() {
        return MIN_BATCH;
    }

    @Override
    protected Map<String, Optional<Item>> getAll(Set<String> keys, Attempt attempt) {
        return items(leases(layout.getAll(keys), attempt)).collect(Collectors.toMap(Item::key, Optional::of));
    }

    private Node leases(ApiRequest request, Attempt attempt) {
        ApiResponse response = api.call(request, attempt);
        if (!response.body().text("kind").equals("LeaseList") && !response.offersNewCursor()) {
            throw errors.of(request, response);
        }
        return response.body();
    }

    private Stream<Item> items(Node list) {
        return list.list("items").stream().flatMap(lease -> layout.item(lease).stream());
    }

    @Override
    public int maxValueBytes() {
        return LeaseLayout.MAX_VALUE_BYTES;
    }

    @Override
    public boolean guaranteesFreshReads() {
        return true;
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public Optional<ServerClock> clock() {
        return Optional.of(clock);
    }

    @Override
    public Optional<ChangeFeed> changeFeed() {
        return Optional.of(feed);
    }

    @Override
    public void suspend() {
        api.disconnect();
    }

    @Override
    protected void closeConnections() {
        feed.close();
        api.close();
    }
}

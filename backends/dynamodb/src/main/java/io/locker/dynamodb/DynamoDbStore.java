package io.locker.dynamodb;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import io.locker.api.BackendUnavailableException;
import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.dynamodb.request.DynamoDbRequests.Call;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ServerClock;
import io.locker.versioned.AbstractVersionedStore;
import io.locker.versioned.Attempt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/**
 * Versioned items in a table. DynamoDB orders items only within a partition key, so all keys of one namespace and kind
 * share one. A version is a random text that each write replaces.
 *
 * <table>
 * <caption>The attributes of an item</caption>
 * <tr><th>Attribute <th>Content
 * <tr><td>{@code pk} <td>the namespace, a slash, and the first character of the key
 * <tr><td>{@code sk}, {@code content} <td>the key and its value
 * <tr><td>{@code version} <td>a random text, which each write replaces
 * </table>
 *
 * <p>Locker reads the server's clock from the {@code Date} header of DynamoDB's responses.
 *
 * <p>Each read is a {@code ConsistentRead}.
 *
 * <p>Waiters poll. DynamoDB Streams needs polling too, and is meant for at most two readers per shard.
 *
 * <p>Locker uses no transactions. They cost twice as much, and dynalite, the emulator in our tests, lacks them. So a
 * guard stores its token as an attribute of the guarded item. When a client creates a lock's item, it checks the
 * revision floor in separate requests. Doing that in a transaction would make all new locks conflict at the floor's
 * item, and would fail on a strongly consistent global table.
 */
final class DynamoDbStore extends AbstractVersionedStore {
    /** An item has at most 409,600 bytes, with its keys and the names of its attributes. */
    private static final int MAX_VALUE_BYTES = 400_000;

    /** More than the SDK's default pool of 50 connections. */
    private static final int MAX_PINGS = 128;

    private static final String HAS_VERSION = "version = :version";

    private final DynamoDbConnection connection;
    private final DynamoDbClient client;
    private final DynamoDbRequests requests;
    private final String table;
    private final String namespace;
    private final DynamoDbTable description;

    /** Checks the table, and writes nothing. The store owns the connection, and closes it if the check fails. */
    DynamoDbStore(DynamoDbConnection connection, DynamoDbOptions options, OpenRequest request) {
        this(
                connection,
                options,
                request,
                new DynamoDbRequests(request, connection.credentials(), connection.proxyField()));
    }

    private DynamoDbStore(
            DynamoDbConnection connection, DynamoDbOptions options, OpenRequest request, DynamoDbRequests requests) {
        super(requests.runner());
        this.requests = requests;
        this.connection = connection;
        client = connection.client();
        table = options.table();
        namespace = options.namespace();
        try {
            description = DynamoDbTable.describe(client, requests, table, request.requestTimeout());
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Opens the store at an address. */
    static DynamoDbStore open(OpenRequest request) {
        DynamoDbAddress address = DynamoDbAddress.of(request);
        return new DynamoDbStore(
                DynamoDbConnection.create(address, request, System.getenv()), address.options(), request);
    }

    /** Opens the store on an application's client, whose dead connections only a request can remove. */
    static DynamoDbStore borrowing(DynamoDbClient client, DynamoDbOptions options, OpenRequest request) {
        DynamoDbStore store = new DynamoDbStore(DynamoDbConnection.borrow(client), options, request);
        store.requests.runner().probePoolWith(MAX_PINGS, attempt -> store.get("ping", attempt));
        return store;
    }

    /** Returns the table as it was when the store was opened. */
    DynamoDbTable description() {
        return description;
    }

    @Override
    protected Optional<Item> get(String key, Attempt attempt) {
        GetItemResponse response = requests.send(
                attempt,
                table,
                settings -> client.getItem(get -> get.tableName(table)
                        .key(primaryKey(key))
                        .consistentRead(true)
                        .overrideConfiguration(settings)));
        return response.item().isEmpty() ? Optional.empty() : Optional.of(item(response.item()));
    }

    @Override
    protected Optional<String> put(Put put, Attempt attempt) {
        String version = UUID.randomUUID().toString();
        Map<String, AttributeValue> item = new HashMap<>(primaryKey(put.key()));
        item.put("content", fromS(put.value()));
        item.put("version", fromS(version));
        PutItemRequest.Builder request =
                PutItemRequest.builder().tableName(table).item(item);
        if (put.expectedVersion() == null) {
            request.conditionExpression("attribute_not_exists(pk)");
        } else {
            request.conditionExpression(HAS_VERSION)
                    .expressionAttributeValues(Map.of(":version", fromS(put.expectedVersion())));
        }
        boolean written = write(
                attempt,
                settings ->
                        client.putItem(request.overrideConfiguration(settings).build()));
        return written ? Optional.of(version) : Optional.empty();
    }

    @Override
    protected boolean delete(String key, String expectedVersion, Attempt attempt) {
        return write(
                attempt,
                settings -> client.deleteItem(delete -> delete.tableName(table)
                        .key(primaryKey(key))
                        .conditionExpression(HAS_VERSION)
                        .expressionAttributeValues(Map.of(":version", fromS(expectedVersion)))
                        .overrideConfiguration(settings)));
    }

    private boolean write(Attempt attempt, Call<Object> call) {
        try {
            requests.send(attempt, table, call);
            return true;
        } catch (ConditionalCheckFailedException e) {
            return false;
        }
    }

    @Override
    protected List<Item> list(String prefix, String after, int limit, Attempt attempt) {
        // No character of a key precedes '0' or follows '{'.
        String first = after.compareTo(prefix) < 0 ? prefix : after + "0";
        String last = prefix + "{";
        if (first.compareTo(last) > 0) {
            return List.of();
        }
        QueryRequest.Builder query = QueryRequest.builder()
                .tableName(table)
                .consistentRead(true)
                .keyConditionExpression("pk = :pk AND sk BETWEEN :first AND :last")
                .expressionAttributeValues(
                        Map.of(":pk", partition(prefix), ":first", fromS(first), ":last", fromS(last)));
        List<Item> items = new ArrayList<>();
        return requests.send(attempt, table, settings -> {
            QueryResponse page;
            do { // a response ends after 1 MB
                page = client.query(query.limit(limit - items.size())
                        .overrideConfiguration(settings)
                        .build());
                page.items().forEach(attributes -> items.add(item(attributes)));
                query.exclusiveStartKey(page.lastEvaluatedKey());
            } while (items.size() < limit && !page.lastEvaluatedKey().isEmpty());
            return items;
        });
    }

    private AttributeValue partition(String key) {
        return fromS(namespace + "/" + key.charAt(0));
    }

    private Map<String, AttributeValue> primaryKey(String key) {
        return Map.of("pk", partition(key), "sk", fromS(key));
    }

    private Item item(Map<String, AttributeValue> attributes) {
        return new Item(text(attributes, "sk"), text(attributes, "content"), text(attributes, "version"));
    }

    private String text(Map<String, AttributeValue> attributes, String name) {
        AttributeValue value = attributes.get(name);
        if (value == null || value.s() == null) {
            throw BackendUnavailableException.lasting(
                    "The namespace contains an item that Locker did not write; choose another namespace. table=" + table
                            + " namespace=" + namespace + " missing=" + name,
                    null);
        }
        return value.s();
    }

    @Override
    public int maxValueBytes() {
        return MAX_VALUE_BYTES;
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
        return Optional.of(requests.clock());
    }

    @Override
    public void suspend() {
        connection.suspend().run();
    }

    @Override
    protected void closeConnections() {
        connection.close().run();
    }
}

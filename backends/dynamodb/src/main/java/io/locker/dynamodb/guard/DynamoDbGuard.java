package io.locker.dynamodb.guard;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.dynamodb.request.RequestCredentials;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.spi.TimeSource;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/**
 * A guard that changes an item in DynamoDB only if no later holder of the lock has presented its fencing token for that
 * item. The lock may be on any backend.
 *
 * <p>The guard keeps the greatest token in the item's own attribute {@code fence:RESOURCE}. One {@code UpdateItem}
 * compares it, raises it and makes the change. Deleting or replacing the item removes the token, so neither may happen
 * while a holder may still write. A global table must have multi-region strong consistency, unless all holders write in
 * one region.
 *
 * <p>All methods may be called from any thread, and block for at most the request timeout. The guard's threads end when
 * they are idle, so it need not be closed.
 */
public final class DynamoDbGuard {
    private static final String FENCE = "#lockerFence";
    private static final String TOKEN = ":lockerToken";

    /** SET is a reserved word, so it occurs elsewhere only as a part of a name or a placeholder. */
    private static final Pattern SET = Pattern.compile("(?i)(?<![#:\\w])SET\\b");

    private final DynamoDbClient client;
    private final Duration timeout;
    private final DynamoDbRequests requests;

    private DynamoDbGuard(DynamoDbClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
        requests = new DynamoDbRequests(
                DynamoDbRequests.settings("dynamodb:", timeout), RequestCredentials.OF_CLIENT, () -> "");
    }

    /**
     * Creates a guard without sending a request. The guard turns off the SDK's retries for its own requests, and
     * neither changes nor closes the client.
     *
     * @param client a client that reaches DynamoDB without a cache such as DAX
     * @param requestTimeout the timeout of each call; must be at least 1 ms
     * @return the guard
     * @throws IllegalArgumentException if the timeout is invalid
     */
    public static DynamoDbGuard of(DynamoDbClient client, Duration requestTimeout) {
        return new DynamoDbGuard(Objects.requireNonNull(client, "client"), requestTimeout);
    }

    /**
     * Records a token in an item and reads the item, so that no earlier holder can change it after this read. A missing
     * item is created with only its key and the token.
     *
     * @param offer the resource and the token
     * @param table the item's table
     * @param key the item's primary key
     * @return the item's attributes, including the token
     * @throws StaleTokenException if a later holder has presented its token
     * @throws LockException if DynamoDB fails; a retry is safe
     */
    public Map<String, AttributeValue> show(Offer offer, String table, Map<String, AttributeValue> key) {
        UpdateItemRequest request = UpdateItemRequest.builder()
                .tableName(table)
                .key(key)
                .returnValues(ReturnValue.ALL_NEW)
                .build();
        return update(offer, request).attributes();
    }

    /**
     * Updates an item, unless a later holder has presented its token for it.
     *
     * @param offer the resource and the token
     * @param request the update, which may have its own condition. It must use expressions instead of the legacy
     *     parameters, and must not use the placeholders {@code #lockerFence} and {@code :lockerToken}
     * @return DynamoDB's response
     * @throws IllegalArgumentException if the request uses legacy parameters or the guard's placeholders
     * @throws StaleTokenException if a later holder has presented its token; nothing was changed
     * @throws ConditionalCheckFailedException if only the request's own condition was not met; nothing was changed, and
     *     the token was not recorded
     * @throws BackendUnavailableException if DynamoDB cannot be reached or rejects the request; nothing was changed
     * @throws NotPermittedException if the IAM policy does not allow the request; nothing was changed
     * @throws OutcomeUnknownException if the item may have been changed; the guard does not retry
     */
    public UpdateItemResponse update(Offer offer, UpdateItemRequest request) {
        String attribute = "fence:" + offer.resource();
        UpdateItemRequest fenced = fence(request, attribute, offer.token());
        long deadline = TimeSource.system().nanos() + timeout.toNanos();
        try {
            return requests.run(
                    Kind.WRITE,
                    request.tableName(),
                    timeout,
                    settings -> client.updateItem(fenced.toBuilder()
                            .overrideConfiguration(overrides(request, settings))
                            .build()));
        } catch (ConditionalCheckFailedException e) {
            // A stored token never falls, so a later read still shows whether it caused the refusal.
            FencingToken seen = storedToken(request, attribute, deadline).orElse(offer.token());
            throw seen.compareTo(offer.token()) > 0 ? new StaleTokenException(offer, seen) : e;
        }
    }

    private static UpdateItemRequest fence(UpdateItemRequest request, String attribute, FencingToken token) {
        Map<String, String> names = new HashMap<>(request.expressionAttributeNames());
        Map<String, AttributeValue> values = new HashMap<>(request.expressionAttributeValues());
        if (request.hasAttributeUpdates()
                || request.hasExpected()
                || names.put(FENCE, attribute) != null
                || values.put(TOKEN, AttributeValue.fromN(Long.toString(token.value()))) != null) {
            throw new IllegalArgumentException(
                    "A guarded update must use expressions, without the placeholders #lockerFence and :lockerToken."
                            + " table=" + request.tableName());
        }
        String update = Objects.toString(request.updateExpression(), "");
        String raise = "SET " + FENCE + " = " + TOKEN;
        Matcher set = SET.matcher(update);
        String condition = "attribute_not_exists(" + FENCE + ") OR " + FENCE + " <= " + TOKEN;
        if (request.conditionExpression() != null) {
            // DynamoDB rejects doubled parentheses, which the last term avoids. It is false for an admitted token.
            condition = "(%s) AND (%s OR %s > %s)".formatted(condition, request.conditionExpression(), FENCE, TOKEN);
        }
        return request.toBuilder()
                .updateExpression(set.find() ? set.replaceFirst(raise + ", ") : raise + " " + update)
                .conditionExpression(condition)
                .expressionAttributeNames(names)
                .expressionAttributeValues(values)
                .build();
    }

    private Optional<FencingToken> storedToken(UpdateItemRequest request, String attribute, long deadline) {
        AttributeValue stored = requests.run(
                        Kind.READ,
                        request.tableName(),
                        Duration.ofNanos(deadline - TimeSource.system().nanos()),
                        settings -> client.getItem(get -> get.tableName(request.tableName())
                                .key(request.key())
                                .consistentRead(true)
                                .projectionExpression(FENCE)
                                .expressionAttributeNames(Map.of(FENCE, attribute))
                                .overrideConfiguration(overrides(request, settings))))
                .item()
                .get(attribute);
        try {
            return Optional.ofNullable(stored).map(value -> new FencingToken(Long.parseLong(value.n())));
        } catch (IllegalArgumentException e) {
            throw BackendUnavailableException.lasting(
                    "The guard's attribute does not contain a valid fencing token. attribute=" + attribute, e);
        }
    }

    /** Keeps the request's own settings, such as its credentials. */
    private static AwsRequestOverrideConfiguration overrides(
            UpdateItemRequest request, Consumer<AwsRequestOverrideConfiguration.Builder> settings) {
        AwsRequestOverrideConfiguration.Builder builder = request.overrideConfiguration()
                .map(AwsRequestOverrideConfiguration::toBuilder)
                .orElseGet(AwsRequestOverrideConfiguration::builder);
        settings.accept(builder);
        return builder.build();
    }
}

package io.locker.dynamodb;

import static io.locker.testsupport.server.DynaliteLaunchConfig.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromL;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.dynamodb.guard.DynamoDbGuard;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

@Tag("ci")
final class DynamoDbGuardTest {
    private final DynamoDbTestStore place = new DynamoDbTestStore();
    private final DynamoDbClient client =
            DynamoDbTestStore.applicationClient(place.port()).build();
    private final DynamoDbGuard guard = DynamoDbGuard.of(client, Await.SOON);
    private final Map<String, AttributeValue> key = Map.of("pk", fromS(place.namespace()), "sk", fromS("order"));

    @AfterEach
    void close() {
        client.close();
    }

    private static Offer offer(long token) {
        return new Offer("orders/42", new FencingToken(token));
    }

    private UpdateItemRequest.Builder update(String expression) {
        return UpdateItemRequest.builder().tableName(TABLE).key(key).updateExpression(expression);
    }

    private UpdateItemRequest.Builder append(long token) {
        return update("SET writers = list_append(if_not_exists(writers, :none), :one)")
                .expressionAttributeValues(
                        Map.of(":none", fromL(List.of()), ":one", fromL(List.of(fromN("" + token)))));
    }

    private Map<String, AttributeValue> item() {
        return client.getItem(get -> get.tableName(TABLE).key(key).consistentRead(true))
                .item();
    }

    private static List<Long> writers(Map<String, AttributeValue> item) {
        return item.getOrDefault("writers", fromL(List.of())).l().stream()
                .map(token -> Long.parseLong(token.n()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {9_999, Long.MAX_VALUE - 1})
    void aStaleHolderCannotWriteAfterALaterOneHasRead(long earlier) {
        guard.update(offer(earlier), append(earlier).build());
        assertThat(writers(guard.show(offer(earlier + 1), TABLE, key))).containsExactly(earlier);

        assertThatThrownBy(() -> guard.update(offer(earlier), append(earlier).build()))
                .isInstanceOfSatisfying(
                        StaleTokenException.class,
                        e -> assertThat(e.seen().value()).isEqualTo(earlier + 1));
        guard.update(offer(earlier + 1), append(earlier + 1).build());

        assertThat(writers(item())).containsExactly(earlier, earlier + 1);
        guard.show(new Offer("another", new FencingToken(2_000)), TABLE, key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ADD #set :set", "REMOVE reset1 set #set = :set", "SET#set=:set REMOVE a_set"})
    void everyFormOfUpdateRecordsTheToken(String expression) {
        guard.update(
                offer(2_000),
                update(expression)
                        .expressionAttributeNames(Map.of("#set", "amount"))
                        .expressionAttributeValues(Map.of(":set", fromN("5")))
                        .build());

        assertThat(item()).containsEntry("amount", fromN("5")).containsEntry("fence:orders/42", fromN("2000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"(attribute_not_exists(writers))", "attribute_exists(a) OR attribute_not_exists(writers)"})
    void theRequestsOwnConditionAppliesBesideTheToken(String condition) {
        guard.show(offer(2_000), TABLE, key);
        UpdateItemRequest once = append(1).conditionExpression(condition).build();

        assertThatThrownBy(() -> guard.update(offer(1_999), once)).isInstanceOf(StaleTokenException.class);
        guard.update(offer(2_000), once);
        assertThatThrownBy(() -> guard.update(offer(3_000), once)).isInstanceOf(ConditionalCheckFailedException.class);

        assertThat(writers(item())).containsExactly(1L);
    }

    @Test
    void anInvalidUpdateChangesNothing() {
        UpdateItemRequest reserved = update("REMOVE #lockerFence")
                .expressionAttributeNames(Map.of("#lockerFence", "a"))
                .build();

        assertThatIllegalArgumentException().isThrownBy(() -> guard.update(offer(2_000), reserved));
        assertThatThrownBy(() ->
                        guard.update(offer(2_000), update("SET a = :missing").build()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining(":missing");
        assertThat(item()).isEmpty();
    }

    @Test
    void racingWritersSucceedOnlyInTokenOrder() throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(8);

        threads.invokeAll(IntStream.range(0, 40)
                .mapToLong(i -> 9_980L + (i ^ 7))
                .mapToObj(token -> Executors.callable((Runnable)
                        () -> guard.update(offer(token), append(token).build())))
                .toList());
        threads.shutdown();

        assertThat(writers(item())).isSorted().endsWith(10_019L);
    }
}

package io.locker.mongodb.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.mongodb.MongoTestStore;
import io.locker.testsupport.Together;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class MongoTransactionGuardTest {
    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    private final MongoClient client = place.console();
    private final MongoCollection<Document> orders = place.collection();
    private final MongoTransactionGuard guard =
            new MongoTransactionGuard(client.getDatabase("tests").getCollection("fences-" + UUID.randomUUID()));

    private static Offer offer(long token) {
        return new Offer("orders", new FencingToken(token));
    }

    private void write(long token) {
        try (ClientSession session = client.startSession()) {
            session.withTransaction(() -> {
                guard.check(session, offer(token));
                return orders.insertOne(session, new Document("writer", token));
            });
        }
    }

    private List<Long> writers() {
        return orders.find().map(order -> order.getLong("writer")).into(new ArrayList<>());
    }

    @ParameterizedTest
    @ValueSource(longs = {9_999, Long.MAX_VALUE - 1})
    void aStaleHolderCannotCommitAfterALaterOne(long earlier) {
        write(earlier);
        write(earlier);
        write(earlier + 1);

        assertThatThrownBy(() -> write(earlier))
                .isInstanceOfSatisfying(
                        StaleTokenException.class,
                        e -> assertThat(e.seen().value()).isEqualTo(earlier + 1));
        assertThat(writers()).containsExactly(earlier, earlier, earlier + 1);
    }

    @Test
    void instancesThatStartTogetherShareTheNewCollection() throws Exception {
        Together.run(List.of("a", "b", "c"), resource -> {
            try (ClientSession session = client.startSession()) {
                session.withTransaction(() -> {
                    guard.check(session, new Offer(resource, new FencingToken(2_000)));
                    return orders.insertOne(session, new Document("writer", 2_000L));
                });
            }
        });

        assertThat(writers()).hasSize(3);
    }

    @Test
    void aLaterHolderCannotOvertakeACheckedTransaction() {
        write(2_000);
        try (ClientSession paused = client.startSession();
                ClientSession later = client.startSession()) {
            paused.startTransaction();
            guard.check(paused, offer(2_000));

            later.startTransaction();
            assertThatThrownBy(() -> guard.check(later, offer(3_000))).matches(MongoTransactionGuardTest::isConflict);
        }
    }

    @Test
    void aCheckFailsIfItsSnapshotPrecedesALaterHoldersWrite() {
        write(2_000);
        try (ClientSession paused = client.startSession()) {
            paused.startTransaction();
            assertThat(orders.find(paused).first()).isNotNull();
            write(3_000);

            assertThatThrownBy(() -> guard.check(paused, offer(2_000))).matches(MongoTransactionGuardTest::isConflict);
        }
    }

    private static boolean isConflict(Throwable failure) {
        return failure instanceof MongoException error
                && error.hasErrorLabel(MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL);
    }

    @Test
    void aCheckOutsideATransactionIsRefused() {
        try (ClientSession session = client.startSession()) {
            assertThatThrownBy(() -> guard.check(session, offer(3_000))).isInstanceOf(IllegalStateException.class);
        }
        write(2_000);
    }
}

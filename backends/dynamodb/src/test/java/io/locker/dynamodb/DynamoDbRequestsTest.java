package io.locker.dynamodb;

import static io.locker.dynamodb.DynamoDbTestStore.request;
import static io.locker.dynamodb.ScriptedServer.DISCONNECT;
import static io.locker.dynamodb.ScriptedServer.SILENCE;
import static io.locker.dynamodb.ScriptedServer.error;
import static io.locker.testkit.Await.SOON;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.dynamodb.guard.DynamoDbGuard;
import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.guards.Offer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.retry.RetryPolicy;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.async.SdkAsyncHttpService;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/** What the store sends, and what it reports, when DynamoDB fails. */
final class DynamoDbRequestsTest {
    private static final Put PUT = new Put("la", null, "value", Set.of());
    private static final HttpHandler FAILURE = error(500, "InternalServerError");

    private final ScriptedServer server = new ScriptedServer();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(server));

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.add(resource);
        return resource;
    }

    private VersionedStore open() {
        return closeLater(DynamoDbStore.open(request(server.address(), SOON)));
    }

    private VersionedStore open(DynamoDbClient client) {
        return closeLater(new DynamoDbStore(
                DynamoDbConnection.borrow(client), DynamoDbOptions.of("locks"), request(server.address(), SOON)));
    }

    private DynamoDbClientBuilder application() {
        return DynamoDbTestStore.applicationClient(server.port());
    }

    @ParameterizedTest
    @ValueSource(strings = {"address", "client", "client with a retry policy"})
    @SuppressWarnings("deprecation") // applications still configure retry policies
    @DetectsKnownFault("E7")
    void aWriteThatMayHaveArrivedIsNotResent(String source) {
        DynamoDbClientBuilder client = application();
        if (source.endsWith("policy")) {
            client.overrideConfiguration(settings -> settings.retryPolicy(RetryPolicy.defaultRetryPolicy()));
        }
        VersionedStore store = source.equals("address") ? open() : open(closeLater(client.build()));

        for (HttpHandler fault : List.of(DISCONNECT, FAILURE, error(503, "ServiceUnavailable"))) {
            server.next(fault, fault);
            assertThatThrownBy(() -> store.put(PUT, SOON))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageNotContaining("already sent");
            assertThatThrownBy(() -> store.delete("la", "1", SOON)).isInstanceOf(OutcomeUnknownException.class);
        }

        assertThat(server.requests("PutItem")).hasSize(3);
        assertThat(server.requests("DeleteItem")).hasSize(3);
    }

    @Test
    void theApplicationsClientKeepsItsRetriesAndStaysOpen() {
        DynamoDbClient client = closeLater(application().build());
        VersionedStore store = open(client);
        store.suspend();
        store.close();

        server.next(FAILURE, FAILURE);
        client.putItem(put -> put.tableName("own").item(Map.of()));

        assertThat(server.requests("PutItem")).hasSize(3);
    }

    @Test
    void theApplicationKeepsTheDefaultHttpClientsOfTheSdk() {
        assertThat(ServiceLoader.load(SdkHttpService.class))
                .anyMatch(service -> service.getClass().getSimpleName().startsWith("Apache5"));
        assertThat(ServiceLoader.load(SdkAsyncHttpService.class)).isNotEmpty();
    }

    @Test
    void readsAreConsistentAndSurviveAServerError() {
        VersionedStore store = open();
        server.next(FAILURE, DISCONNECT);

        assertThat(store.get("la", SOON)).isEmpty();
        assertThat(store.list("l", "", 1, SOON)).isEmpty();

        for (String operation : List.of("GetItem", "Query")) {
            assertThat(server.requests(operation))
                    .isNotEmpty()
                    .allMatch(request -> request.body().contains("\"ConsistentRead\":true"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ProvisionedThroughputExceededException",
                "ThrottlingException",
                "RequestLimitExceeded",
                "TransactionConflictException",
                "ReplicatedWriteConflictException"
            })
    void aTemporarilyRejectedWriteIsRetried(String code) {
        VersionedStore store = open();
        server.next(error(400, code));

        assertThat(store.put(PUT, SOON)).isPresent();
        assertThat(server.requests("PutItem")).hasSize(2);
    }

    @Test
    void aThrottledClientBacksOffUntilItsTimeout() {
        VersionedStore store = open();
        server.always(error(400, "ProvisionedThroughputExceededException"));

        // A paused machine can make an attempt time out instead.
        Await.until("the client reports the throttling", () -> {
            int before = server.requests("PutItem").size();
            try {
                return store.put(PUT, Duration.ofSeconds(1)).isEmpty();
            } catch (LockException e) {
                assertThat(server.requests("PutItem").size() - before).isLessThanOrEqualTo(7);
                return e instanceof BackendUnavailableException unavailable
                        && unavailable.mayPass()
                        && String.valueOf(e.getMessage()).contains("throttled");
            }
        });
    }

    @Test
    void aWriteThatCouldNotConnectChangedNothing() throws IOException {
        Socket notListening = closeLater(new Socket());
        notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        DynamoDbClient client = closeLater(
                DynamoDbTestStore.applicationClient(notListening.getLocalPort()).build());
        Offer offer = new Offer("a", new FencingToken(2_000));

        assertThatThrownBy(() -> DynamoDbGuard.of(client, SOON).show(offer, "orders", Map.of()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("nothing was changed");
    }

    @Test
    void slowCredentialsEndTheCallAndItsWriteIsNeverSent() {
        AtomicReference<CompletableFuture<Boolean>> ready =
                new AtomicReference<>(CompletableFuture.completedFuture(true));
        VersionedStore store = open(closeLater(application()
                .credentialsProvider(() -> {
                    Objects.requireNonNull(ready.get()).join();
                    return AwsBasicCredentials.create("dummy", "dummy");
                })
                .build()));
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        ready.set(late);

        // Each abandoned call keeps its permit, so the last put proves that one of them has ended.
        for (int i = 0; i < DynamoDbRequests.MAX_REQUESTS; i++) {
            assertThatThrownBy(() -> store.delete("la", "1", Duration.ofMillis(50)))
                    .isInstanceOf(BackendUnavailableException.class);
        }
        late.complete(true);

        assertThat(store.put(PUT, SOON)).isPresent();
        assertThat(server.requests("DeleteItem")).isEmpty();
    }

    @Test
    void aHeartbeatDoesNotWaitBehindOtherRequests() {
        VersionedStore store = open();
        server.always(SILENCE);
        ExecutorService callers = Executors.newCachedThreadPool();
        opened.add(callers::shutdown);
        for (int i = 0; i < DynamoDbRequests.MAX_REQUESTS; i++) {
            var _ = callers.submit(() -> store.get("la", Duration.ofHours(1)));
        }
        Await.until("all reads have arrived", () -> server.requests("GetItem").size() == DynamoDbRequests.MAX_REQUESTS);
        server.always(ScriptedServer.table(""));

        assertThatThrownBy(() -> store.put(PUT, Duration.ofMillis(50))).isInstanceOf(BackendUnavailableException.class);
        assertThat(store.put(new Put("sa", null, "beat", Set.of()), SOON)).isPresent();
    }

    @Test
    void aMissingPermissionThrowsNotPermittedException() {
        VersionedStore store = open();
        server.next(error(400, "AccessDeniedException"));

        assertThatThrownBy(() -> store.put(PUT, SOON))
                .isNot(REFUSED_LOGIN)
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("IAM policy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"InvalidSignatureException", "ExpiredTokenException"})
    void refusedCredentialsBackOffAndAreReadAgain(String code) {
        AtomicInteger reads = new AtomicInteger();
        BackendUri address = BackendUri.parse(server.address().replace(":dummy@", "@"));
        VersionedStore store = closeLater(DynamoDbStore.open(
                new OpenRequest(address, SOON, TimeSource.system(), () -> "dummy" + reads.incrementAndGet())));
        assertThat(store.get("la", SOON)).isEmpty();
        assertThat(reads).hasValue(1);
        server.always(error(400, code));

        for (int i = 0; i < 200; i++) {
            assertThatThrownBy(() -> store.put(PUT, SOON))
                    .hasMessageContaining("refused the credentials")
                    .hasMessageEndingWith("detail=said")
                    .is(REFUSED_LOGIN)
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            e -> assertThat(e.mayPass()).isFalse());
        }
        assertThat(server.requests("PutItem")).hasSizeLessThan(50);

        server.always(ScriptedServer.table(""));
        Await.until("the client tries again", () -> {
            try {
                return store.put(PUT, SOON).isPresent();
            } catch (BackendUnavailableException e) {
                return false;
            }
        });
        assertThat(reads).hasValueGreaterThan(1);
    }

    @Test
    void aRequestIsNotRepeatedSoonerThanTheServerAsks() {
        VersionedStore store = open();
        server.next(exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "30");
            error(429, "ThrottlingException").handle(exchange);
        });

        assertThatThrownBy(() -> store.put(PUT, SOON)).isInstanceOf(BackendUnavailableException.class);
        assertThat(server.requests("PutItem")).hasSize(1);
    }
}

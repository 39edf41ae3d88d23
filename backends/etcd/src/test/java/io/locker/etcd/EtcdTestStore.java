package io.locker.etcd;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.etcd.proto.KeyValue;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.StoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jspecify.annotations.Nullable;

/** One test's own key prefix on a server. */
final class EtcdTestStore implements StoreSubject {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String url;
    private @Nullable EtcdClient console;
    private final String path = "/tests/" + UUID.randomUUID();

    EtcdTestStore(String url) {
        this.url = url;
    }

    static EtcdTestStore shared() {
        return new EtcdTestStore(TestServers.shared(EtcdLaunchConfig.PLAIN).url());
    }

    String path() {
        return path;
    }

    String address() {
        return url + path;
    }

    static StoreBackend open(String address, Duration timeout) {
        return (StoreBackend) new EtcdBackendProvider()
                .open(new BackendProvider.OpenRequest(BackendUri.parse(address), timeout, TimeSource.system()));
    }

    @Override
    public StoreBackend open() {
        return open(address(), TIMEOUT);
    }

    /** Takes a lock as a user does, and hands it to a waiter. */
    static void takeTurns(String address) throws Exception {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofMinutes(1)).withRequestTimeout(Await.SOON);
        try (Locker one = Locker.open(address, patient);
                Locker other = Locker.open(address, patient)) {
            Hold first = one.lock("a").acquire(within(Await.SOON));
            Future<Hold> second = other.lock("a").acquireAsync(within(Await.SOON));
            Await.until("a waiter", () -> !one.lock("a").inspect().waiters().isEmpty());
            first.close();
            assertThat(Await.get(second).token()).isGreaterThan(first.token());
        }
    }

    static AbstractThrowableAssert<?, ? extends Throwable> assertNotPermitted(String address, String sentence) {
        return assertLastingFailure(address, sentence).hasCauseInstanceOf(NotPermittedException.class);
    }

    static void assertRefusedForGood(String address, String sentence) {
        assertLastingFailure(address, sentence).matches(e -> !(e.getCause() instanceof NotPermittedException));
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertLastingFailure(
            String address, String sentence) {
        return assertThatThrownBy(() -> open(address, Await.SOON))
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret")
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    @Override
    public void pass(Duration time) {
        Await.letPass(time);
    }

    LockSubject lockSubject() {
        return new StoreLockSubject(options -> open(address(), options.requestTimeout())) {
            @Override
            public Optional<String> address() {
                return Optional.of(EtcdTestStore.this.address());
            }

            @Override
            public Optional<List<String>> leftovers() {
                return Optional.of(EtcdTestStore.this.leftovers());
            }

            @Override
            public void close() {
                EtcdTestStore.this.close();
            }
        };
    }

    static TestCluster startCluster(int size) {
        return new TestCluster(EtcdLaunchConfig.cluster(size), EtcdLaunchConfig::leads);
    }

    /** Calls etcd directly. */
    <Q extends Message, R extends Message> R call(MethodDescriptor<Q, R> method, Q request) {
        if (console == null) {
            console = EtcdClient.connect(EtcdAddress.of(BackendUri.parse(url)), Await.SOON, TimeSource.system());
        }
        return console.callIdempotent(method, request, console.deadline());
    }

    /** Calls a method that only an operator needs, with the {@link #fields} of its request. */
    void administer(String method, Object... fields) {
        MethodDescriptor.Marshaller<Empty> any = ProtoUtils.marshaller(Empty.getDefaultInstance());
        call(
                EtcdMethods.RANGE.toBuilder(any, any)
                        .setFullMethodName("etcdserverpb." + method)
                        .build(),
                Empty.newBuilder().setUnknownFields(fields(fields)).build());
    }

    /** Returns a message whose fields are numbered from 1. Each is a Long, a String or another such message. */
    static UnknownFieldSet fields(Object... values) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < values.length; i++) {
            UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
            if (values[i] instanceof Long number) {
                field.addVarint(number);
            } else if (values[i] instanceof UnknownFieldSet nested) {
                field.addLengthDelimited(nested.toByteString());
            } else {
                field.addLengthDelimited(ByteString.copyFromUtf8((String) values[i]));
            }
            message.addField(i + 1, field.build());
        }
        return message.build();
    }

    /** Returns all keys and values below this store's path that have the given prefix. */
    List<KeyValue> entries(String prefix) {
        return call(
                        EtcdMethods.RANGE,
                        EtcdRequests.range(EtcdRequests.KeyRange.toEndOfPrefix(path + prefix, path + prefix)))
                .getKvsList();
    }

    /** Returns all keys except the one that is permanent. */
    List<String> leftovers() {
        return entries("/").stream()
                .map(entry -> entry.getKey().toStringUtf8())
                .filter(key -> !key.equals(path + "/batch"))
                .toList();
    }

    @Override
    public void close() {
        if (console != null) {
            console.close();
        }
    }
}

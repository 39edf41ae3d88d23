package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.OperationResult;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnResponse;
import io.locker.fuzz.RefusalChecks;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreSessions.WakeListener;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Addresses of etcd, and what it answers. */
@Tag("ci")
class EtcdFuzzTest {
    static Stream<byte[]> texts() {
        return Stream.of(
                        "etcds://me:a%40b@one,[::1]:5/a/b/?ca=a&cert=b&key=c",
                        "etcd://a#b", "etcd://%:%@h", "a\1b", "etcdserver: no leader")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        try {
            assertThat(EtcdAddress.of(BackendUri.parse(text)).endpoints()).allMatch(member -> member.getHost() != null);
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
        EtcdWakeUp.deliver(text, bytes.length % 3, new WakeListener() {
            @Override
            public void wake(LockName name) {
                assertThat(text).startsWith(name.value());
            }

            @Override
            public void gap() {
                throw new AssertionError("A value reports no gap.");
            }
        });
        assertThat(EtcdException.ofCall(Status.UNKNOWN.withDescription(text))).hasMessageMatching("[A-Z].*\\.");
    }

    static Stream<byte[]> gatewayResponses() {
        return Stream.of(
                        "{\"header\":{},\"responses\":[{\"response_range\":{\"kvs\":[{\"key\":\"YQ==\"}]}}]}",
                        "{\"result\":{\"header\":{\"revision\":\"x\"}}}\n{\"error\":{\"message\":[]}}\n",
                        "{\"error\":\"no leader\",\"message\":\"no leader\",\"code\":14}",
                        "{\"header\":{},\"responses\":[" + "{\"response_txn\":{\"responses\":[".repeat(5000),
                        "<html>",
                        "")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("gatewayResponses")
    @FuzzTest
    void aResponseOfTheGatewayEndsItsCall(byte[] bytes) {
        List<TxnResponse> messages = new ArrayList<>();
        EtcdGatewayResponse<TxnResponse> response = new EtcdGatewayResponse<>(EtcdMethods.TXN, messages::add);
        response.begin(200);
        response.read(bytes, true);

        assertThat(response.status()).isCompletedWithValueMatching(status -> !status.isOk() || !messages.isEmpty());
    }

    static Stream<byte[]> responses() {
        return Stream.of(response("a", 7), response("a\1id", 3), response("a", -1), new byte[] {26, 5, 10});
    }

    private static byte[] response(String key, long revision) {
        KeyValue.Builder entry =
                KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setModRevision(revision);
        return TxnResponse.newBuilder()
                .addResults(OperationResult.newBuilder()
                        .setRange(RangeResponse.newBuilder().addKvs(entry)))
                .build()
                .toByteArray();
    }

    @MethodSource("responses")
    @FuzzTest
    void responsesAreReadOrRefused(byte[] bytes) {
        try {
            TxnResponse response = TxnResponse.parseFrom(bytes);
            assertThat(new EtcdLockKeys("a").record(response).inbox())
                    .hasSizeLessThanOrEqualTo(EtcdLockKeys.found(response).size());
        } catch (InvalidProtocolBufferException e) {
            // gRPC fails the call.
        } catch (BackendUnavailableException e) {
            assertThat(e.getMessage()).matches("[A-Z].*\\..*");
        }
    }
}

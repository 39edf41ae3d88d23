package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.BackendUnavailableException;
import io.locker.fuzz.RefusalChecks;
import io.locker.spi.BackendUri;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Addresses of etcd, and what its gateway answers. */
class EtcdFuzzTest {
    static Stream<byte[]> texts() {
        return Stream.of(
                        "etcds://me:a%40b@one,[::1]:5/a/b/?ca=a&cert=b&key=c",
                        "etcd://a#b",
                        "etcd://%:%@h",
                        "{'header':{'revision':'7'},'kvs':[{'key':'YQ==','value':'Yg==','mod_revision':'7'}]}",
                        "{'header':{},'responses':[{'response_range':{'kvs':[{'key':'YQFp','create_revision':'3'}]}}]}",
                        "{'header':{},'kvs':[{'key':'YQ==','mod_revision':'-1'}]}",
                        "{'result':{'header':{'revision':'x'}}}",
                        "{'error':{'message':'etcdserver: no leader','details':[[],null]}}",
                        "{'kvs':[",
                        "{'a':".repeat(100))
                .map(text -> text.replace('\'', '"').getBytes(UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void areReadOrRefused(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        try {
            EtcdAddress.of(BackendUri.parse(text))
                    .endpoints()
                    .forEach(endpoint -> EtcdHttpTransport.request(endpoint, EtcdClient.RANGE, "{}", ""));
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
        EtcdLockKeys.lockName(text).ifPresent(name -> assertThat(text).startsWith(name.value()));
        try {
            EtcdJsonObject response = EtcdHttpTransport.interpret(200, text);
            EtcdLockKeys keys = new EtcdLockKeys("a");
            assertThat(keys.record(response.list("kvs")).inbox())
                    .hasSizeLessThanOrEqualTo(response.list("kvs").size());
            assertThat(keys.record("", response.revision(), response.rangeResults())
                            .revision())
                    .isPositive();
        } catch (EtcdException | BackendUnavailableException e) {
            assertThat(e.getMessage()).matches("[A-Z].*\\..*");
        }
    }
}

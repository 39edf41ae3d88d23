package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.fuzz.RefusalChecks;
import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendUri;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Addresses of ZooKeeper, and the names and data of znodes. */
@Tag("ci")
class ZooKeeperFuzzTest {
    private static final String RANDOM = "01234567-89ab-cdef-0123-456789abcdef";

    static Stream<byte[]> texts() {
        return Stream.of(
                        "zookeepers://me:a%40b@one,[::1]:5/a/b/?ca=a&sasl=b&acl=open&sessionTimeout=4000",
                        "zookeeper://h//",
                        "..",
                        "a%2Fb",
                        "%zz",
                        "\ud83d\udd12 +",
                        "4000 holder",
                        "m-" + RANDOM + "\ndocument",
                        "r-" + RANDOM + "-0000000001")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        Stat stat = new Stat();
        stat.setMzxid(1);
        read(() -> BackendUri.parse(text))
                .flatMap(uri -> read(() -> ZooKeeperAddress.of(uri, PasswordSource.of(uri))))
                .ifPresent(address -> PathUtils.validatePath(address.root()));
        read(() -> new LockName(text)).ifPresent(name -> {
            PathUtils.validatePath("/" + ZnodeLayout.encode(text));
            assertThat(ZnodeLayout.decode(ZnodeLayout.encode(text))).contains(name);
        });
        ZnodeLayout.decode(text).ifPresent(name -> RefusalChecks.checkSame(text, ZnodeLayout.encode(name.value())));
        read(() -> LockZnode.parse("/a", text, stat, List.of(), 0))
                .ifPresent(znode -> RefusalChecks.checkSame(
                        text, LockZnode.data(znode.marker(), znode.record().document())));
        read(() -> LockZnode.requests("/a", List.of(text, text)))
                .ifPresent(requests -> assertThat(requests).isSubsetOf(text));
        read(() -> ZooKeeperSessions.leaseMillis("/a", text))
                .ifPresent(lease -> assertThat(lease).isNotNegative());
    }

    private static <T> Optional<T> read(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        } catch (BackendUnavailableException e) {
            assertThat(e.mayPass()).isFalse();
        }
        return Optional.empty();
    }
}

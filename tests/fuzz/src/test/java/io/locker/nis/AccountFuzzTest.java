package io.locker.nis;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.LockName;
import io.locker.fuzz.RefusalChecks;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.memory.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** The lines of {@code passwd.byname}, with the locks and sessions in them. */
@Tag("ci")
class AccountFuzzTest {
    static Stream<byte[]> lines() {
        return Stream.of("9", "9;a~3ab,7,locker 1~0a,8.0,x~3by", "2;a,1000000,1;b,1000000,2")
                .map(gecos -> ("locker-l0:x:7:7:" + gecos + ":/:/bin/false").getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("lines")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        GecosBucket carrying = new GecosBucket(1, Map.of(text, List.of(text, "")));
        String line = new PasswdEntry("a", 1, 1, carrying.encode()).line("x");
        RefusalChecks.checkSame(
                carrying, GecosBucket.decode(PasswdEntry.parse(line).gecos()));
        try {
            GecosBucket bucket = GecosBucket.decode(PasswdEntry.parse(text).gecos());
            RefusalChecks.checkSame(bucket, GecosBucket.decode(bucket.encode()));
            bucket.items().keySet().forEach(key -> LockRecordCodec.read(bucket, new LockName(key)));
            Heartbeat.stalledIn(bucket, new StalledHeartbeatDetector(new VirtualTime()));
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
    }
}

package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.Locker;
import io.locker.api.LockName;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.memory.VirtualTime;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the formats that clients of all versions must share, and the checks made before any server is contacted. */
class NisFormatTest {
    @TempDir
    private Path folder;

    @Test
    void anAccountsDerivedValuesMatchThoseFromOpenssl() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "x".repeat(32) + "\r\n");

        assertThat(NisAccounts.passwdLines(secret, 7, Instant.ofEpochSecond(1)))
                .hasSize(145)
                .contains("locker-l0:$5$rounds=1000$locker$5LYFdY/.mVeM4cc2bbtjNExfFCy/OEAqiPZ9Y0pZZW3"
                        + ":7:7:1000000:/:/bin/false");
    }

    @Test
    void namesAreHashedByCrc32() {
        assertThat(NisAccounts.ofLock(new LockName("123456789"))).isEqualTo("locker-l38");
        assertThat(NisAccounts.ofSession("123456789")).isEqualTo("locker-s6");
    }

    @Test
    void writingARecordPreservesTheOthersInItsBucket() {
        LockName name = new LockName("a:b");
        LockRecord record = new LockRecord(7, 0, "one\n~$\\", List.of(new InboxEntry("8.0", "x;y")), 0);
        String gecos = "9;a~3ab,7,one~0a~7e$~5c,8.0,x~3by;z,3,other";

        assertThat(LockRecordCodec.write(GecosBucket.decode("9;z,3,other"), name, record)
                        .encode())
                .isEqualTo(gecos);
        assertThat(LockRecordCodec.read(GecosBucket.decode(gecos), name)).isEqualTo(record);
        assertThat(LockRecordCodec.write(GecosBucket.decode(gecos), name, LockRecord.ABSENT)
                        .encode())
                .isEqualTo("9;z,3,other");
    }

    @Test
    void aSessionExpiresIfItsHeartbeatIsUnchangedForALease() {
        VirtualTime time = new VirtualTime();
        StalledHeartbeatDetector watch = new StalledHeartbeatDetector(time);
        assertThat(Heartbeat.stalledIn(GecosBucket.decode("2;a,1000000,1;b,1000000,2"), watch))
                .isEmpty();
        time.advance(Duration.ofMillis(999));
        assertThat(Heartbeat.stalledIn(GecosBucket.decode("3;a,1000000,1;b,1000000,3"), watch))
                .isEmpty();
        time.advance(Duration.ofMillis(2));
        assertThat(Heartbeat.stalledIn(GecosBucket.decode("3;a,1000000,1;b,1000000,3"), watch))
                .containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nis://127.0.0.1                          | must name one server and a domain
            nis://127.0.0.1,127.0.0.2/d              | must name one server and a domain
            nis://127.0.0.1/d                        | ?secretFile=FILE
            nis://127.0.0.1/d?secret=x               | does not support
            nis://127.0.0.1/d?ypservPort=0           | between 1 and 65535
            nis://127.0.0.1/d?secretFile=DIR/none    | cannot be read
            nis://127.0.0.1/d?secretFile=DIR/short   | 32 to 4096 characters
            """)
    void anAddressThatCannotWorkIsRefused(String address, String why) throws IOException {
        Files.writeString(folder.resolve("short"), "x".repeat(31));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Locker.open(address.replace("DIR", folder.toString())))
                .withMessageContaining(why);
    }
}

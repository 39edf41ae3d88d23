package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.NotPermittedException;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java client needs the right to break a lock, and neither another right nor a session. */
@Tag("ci")
final class BreakRightTest {
    private final NodeAddress address = TestCluster.freeAddress();

    private static String token(String user) {
        return user + "0".repeat(32);
    }

    private Locker open(String user) {
        return Locker.open(
                "locker://" + address.grpc() + "?token=" + token(user),
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON));
    }

    private LockerServer start(Path folder) throws IOException {
        Path rules = Files.writeString(
                folder.resolve("rules"), "allow app acquire *\nallow oncall break *\nallow viewer inspect *\n");
        Path tokens = Files.write(
                folder.resolve("tokens"),
                Stream.of("app", "oncall", "viewer")
                        .map(user -> TestTokens.line(new Principal(user), token(user)))
                        .toList());
        Optional<AccessFiles> access = Optional.of(new AccessFiles(rules, Optional.of(tokens)));
        LockerServer server = TestNodes.start(
                TestNodes.alone(folder.resolve("data"), address),
                new SecurityConfig(
                        access, Optional.empty(), Optional.empty(), Optional.empty(), TestNodes.exposure(false)));
        Await.until("the node serves", () -> server.status().serves());
        return server;
    }

    @Test
    void theRightToBreakIsNeededAndIsEnough(@TempDir Path folder) throws Exception {
        try (LockerServer server = start(folder);
                Locker app = open("app");
                Locker viewer = open("viewer");
                Locker onCall = open("oncall");
                Hold stuck = app.lock("stuck").acquire()) {
            assertThatThrownBy(() -> viewer.lock("stuck").breakHolds("it hangs"))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageContaining("verb=break");

            assertThat(onCall.lock("stuck").breakHolds("it hangs", stuck.token()))
                    .isPresent();

            assertThat(Await.get(stuck.lost(), Await.SOON).reason()).isEqualTo(Loss.Reason.BROKEN);
            assertThat(server.status().table().sessions()).isEqualTo(1);
        }
    }
}

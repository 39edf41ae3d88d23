package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.NotPermittedException;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests replacing the rules and tokens while the server runs. */
class ReplacedFilesTest {
    @TempDir
    private Path folder;

    private AccessControlledNode server;
    private UserTestClient ann;

    @BeforeEach
    void start() {
        server = new AccessControlledNode(folder, "allow ann acquire a/*\n", "ann");
        ann = server.guest("ann");
        ann.open("s");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private boolean maySee(String lock) {
        return ann.inspect(lock) instanceof ServiceMessage.LockInspected;
    }

    @Test
    void aNewPermissionAppliesToOpenConnections() {
        server.write("rules", "allow ann acquire a/*\nallow ann inspect b/*\n");

        Await.until("the rules are read", () -> maySee("b/1"));
    }

    @Test
    void aRevokedPermissionIsDenied() {
        server.write("rules", "allow ann acquire b/*\n");

        Await.until("the rules are read", () -> !maySee("a/1"));
        ann.denied(ann.acquire("s", 1, "a/1"));
    }

    @Test
    void anUnreadableFileLeavesTheRulesUnchanged() {
        server.write("rules", "allow ann acquire b/*\nallow ann eat c/*\n");

        Await.always(Duration.ofMillis(300), "the old rules hold", () -> maySee("a/1") && !maySee("b/1"));

        server.write("rules", "allow ann acquire b/*\n");
        Await.until("the rules are read", () -> maySee("b/1"));
    }

    @Test
    void aUserRemovedFromAllRulesIsDisconnected() {
        server.write("rules", "allow bob acquire a/*\n");

        Await.until("the line has ended", ann::isEnded);
        assertThat(ann.whyEnded()).contains("user=ann");
        assertThatThrownBy(() -> server.guest("ann")).isInstanceOf(NotPermittedException.class);
    }

    @Test
    void aUserWhoseTokenIsRevokedIsDisconnected() {
        server.tokens("bob");

        Await.until("the line has ended", ann::isEnded);
        assertThatThrownBy(() -> server.guest("ann")).isInstanceOf(NotAuthenticatedException.class);
    }

    @Test
    void aUserMayHaveTwoTokensWhileOneIsReplaced() {
        String fresh = TestTokens.random();
        String both = TestTokens.line(new Principal("ann"), fresh) + "\n"
                + TestTokens.line(new Principal("ann"), AccessControlledNode.token("ann")) + "\n";
        server.write("tokens", both);
        Credentials shown = new Credentials("10.1.2.3", "bearer " + fresh, null);
        Await.until("the token is known", () -> {
            try {
                return server.control().admit(shown) != null;
            } catch (NotAuthenticatedException e) {
                return false;
            }
        });

        UserTestClient again = new UserTestClient(server.control().admit(shown));

        assertThat(ann.isEnded()).isFalse();
        assertThat(again.resume("s").alive()).isTrue();
        assertThat(again.execute(again.acquire("s", 1, "a/1"))).isInstanceOf(Reply.Granted.class);
    }
}

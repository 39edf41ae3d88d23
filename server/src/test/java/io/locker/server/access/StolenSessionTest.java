package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.service.ServiceCall;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Bob cannot use Ann's session, even though he knows its id and may use the same locks. */
class StolenSessionTest {
    private static final String RULES = """
            allow ann acquire *
            allow bob acquire *
            allow carol administer
            allow carol share *
            """;

    @TempDir
    private Path folder;

    private AccessControlledNode server;
    private UserTestClient ann;
    private UserTestClient bob;

    @BeforeEach
    void annHoldsALock() {
        server = new AccessControlledNode(folder, RULES, "ann", "bob", "carol");
        ann = server.guest("ann");
        bob = server.guest("bob");
        ann.open("s1");
        assertThat(ann.execute(ann.acquire("s1", 1, "orders"))).isInstanceOf(Reply.Granted.class);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void annHoldsIt() {
        assertThat(ann.resume("s1").standings()).hasSize(1);
        assertThat(ann.execute(new Command.Heartbeat("s1"))).isEqualTo(Reply.DONE);
        assertThat(ann.document("orders")).contains("hold s1/1 exclusive");
    }

    @Nested
    class UnderTheIdThatAnnUses {

        @Test
        void bobCannotResumeAnnsSession() {
            assertThat(bob.resume("s1").alive()).isFalse();
            annHoldsIt();
        }

        @Test
        void bobGetsASeparateSessionIfHeOpensTheSameId() {
            assertThat(bob.open("s1")).isEqualTo(Reply.DONE);

            assertThat(bob.resume("s1").standings()).isEmpty();
            assertThat(bob.execute(new Command.Release(bob.request("s1"), new ClaimId("s1", 1), 0)))
                    .isEqualTo(Reply.UNKNOWN);
            assertThat(bob.execute(new Command.CloseSession("s1"))).isEqualTo(Reply.DONE);
            annHoldsIt();
        }

        @Test
        void bobCannotCloseAnnsSession() {
            assertThat(bob.execute(new Command.CloseSession("s1"))).isEqualTo(Reply.UNKNOWN);
            annHoldsIt();
        }

        @Test
        void bobCannotKeepAnnsSessionAlive() {
            assertThat(bob.execute(new Command.Heartbeat("s1"))).isEqualTo(Reply.UNKNOWN);
        }

        @Test
        void bobCannotReleaseOrWithdrawAnnsClaims() {
            ClaimId claim = new ClaimId("s1", 1);

            assertThat(bob.execute(new Command.Release(bob.request("s1"), claim, 0)))
                    .isInstanceOf(Reply.Refused.class);
            assertThat(bob.execute(new Command.Withdraw(bob.request("s1"), claim)))
                    .isInstanceOf(Reply.Refused.class);
            annHoldsIt();
        }
    }

    @Nested
    class UnderTheIdThatOthersSee {

        @Test
        void theVisibleSessionIdNamesItsOwner() {
            assertThat(bob.document("orders")).contains("hold ann!s1/1 exclusive");
        }

        @Test
        void bobCannotResumeAnnsSession() {
            assertThat(UserTestClient.denied(bob.call(id -> new ServiceCall.ResumeSession(id, "ann!s1"))))
                    .contains("user=bob");
            annHoldsIt();
        }

        @Test
        void bobCannotSendCommandsForAnnsSession() {
            ClaimId claim = new ClaimId("ann!s1", 1);
            bob.open("s2");

            bob.denied(new Command.OpenSession("ann!s1", "bob", 1_000_000));
            bob.denied(new Command.Heartbeat("ann!s1"));
            bob.denied(new Command.CloseSession("ann!s1"));
            bob.denied(new Command.Release(bob.request("ann!s1"), claim, 0));
            bob.denied(new Command.Release(bob.request("s2"), claim, 0));
            bob.denied(new Command.Withdraw(bob.request("s2"), claim));
            bob.denied(new Command.Attach(bob.request("s2"), claim, "mine", 0));
            bob.denied(new Command.Settle(bob.request("s2"), claim, Map.of()));
            bob.denied(bob.acquire("ann!s1", 2, "orders"));
            annHoldsIt();
        }

        @Test
        void anAdministratorCanEndTheSessionAndIsAudited() {
            UserTestClient carol = server.guest("carol");

            assertThat(carol.execute(new Command.CloseSession("ann!s1"))).isEqualTo(Reply.DONE);

            Await.until("Ann is told", () -> ann.events().contains(new Event.SessionEnded("s1", false)));
            server.audited("\"event\":\"kick\",\"user\":\"carol\",\"sessionOf\":\"ann\",\"outcome\":\"done\"");
            assertThat(server.audited()).doesNotContain("s1");
        }

        @Test
        void aNonAdministratorCannotEndTheSession() {
            assertThat(bob.denied(new Command.CloseSession("ann!s1"))).contains("verb=administer");
            annHoldsIt();
        }
    }

    @Test
    void aSessionIdCannotImitateAnotherUsersPrefix() {
        assertThatThrownBy(() -> new Principal("ann!s1")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Principal("\u0430nn")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Principal("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Principal("ann ")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Principal("ann\n")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aUserSeesItsOwnSessionsWithoutThePrefix() {
        bob.open("s1");
        assertThat(bob.execute(bob.acquire("s1", 1, "orders"))).isInstanceOf(Reply.Queued.class);
        Await.until(
                "Ann is told that somebody waits",
                () -> ann.events().contains(new Event.Contended(new LockName("orders"), new ClaimId("s1", 1))));

        assertThat(ann.execute(new Command.Release(ann.request("s1"), new ClaimId("s1", 1), 0)))
                .isEqualTo(Reply.RELEASED);

        Await.until("Bob is told", () -> bob.events().stream().anyMatch(Event.Granted.class::isInstance));
        Event.Granted granted = (Event.Granted) bob.events().get(0);
        assertThat(granted.grant().claim().id()).isEqualTo(new ClaimId("s1", 1));
    }

    @Test
    void aSessionIdThatIsTooLongWithThePrefixIsRefused() {
        int longest = ClaimId.MAX_SESSION - "ann!".length();

        assertThat(ann.open("x".repeat(longest))).isEqualTo(Reply.DONE);
        assertThatThrownBy(() -> ann.open("x".repeat(longest + 1)))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("1 to " + longest + " characters");
    }

    @Test
    void actorsOfDifferentUsersWithTheSameNameAreDistinct() {
        ClaimOrigin thread = new ClaimOrigin("web-1", "", "thread-7");
        ann.execute(ann.acquire("s1", new Claim(new ClaimId("s1", 2), Demand.exclusive(), thread, "", List.of()), "a"));
        bob.open("s1");
        bob.execute(bob.acquire("s1", new Claim(new ClaimId("s1", 1), Demand.exclusive(), thread, "", List.of()), "b"));

        // If both were the same actor, it would be waiting for itself, which is a deadlock.
        Reply waits = ann.execute(
                ann.acquire("s1", new Claim(new ClaimId("s1", 3), Demand.exclusive(), thread, "", List.of()), "b"));

        assertThat(waits).isInstanceOf(Reply.Queued.class);
        assertThat(ann.document("a")).contains("actor=thread-7");
        assertThat(bob.document("a")).contains("actor=ann!thread-7");
    }

    @Test
    void aHolderPerformsTheMergedWorkOfOtherUsers() {
        bob.open("s9");
        Claim work = new Claim(new ClaimId("s9", 1), Demand.exclusive(), ClaimOrigin.NONE, "add 3", List.of());
        bob.execute(bob.acquire("s9", work, "orders"));
        assertThat(ann.document("orders")).contains("wait bob!s9/1 exclusive").contains("payload=add%203");

        Map<ClaimId, String> results = Map.of(new ClaimId("bob!s9", 1), "12");
        assertThat(ann.execute(new Command.Settle(ann.request("s1"), new ClaimId("s1", 1), results)))
                .isEqualTo(Reply.DONE);

        Await.until(
                "Bob is told",
                () -> bob.events().contains(new Event.Settled(new LockName("orders"), new ClaimId("s9", 1), "12")));
    }

    @Test
    void theLockDocumentsShownToUsersCanBeParsed() {
        bob.open("s9");
        bob.execute(bob.acquire("s9", 1, "orders"));

        LockName orders = new LockName("orders");
        assertThat(LockDocumentCodec.decode(orders, ann.document("orders"), 1, 0)
                        .queue())
                .extracting(claim -> claim.id().session())
                .containsExactly("bob!s9");
        assertThat(LockDocumentCodec.decode(orders, bob.document("orders"), 1, 0)
                        .queue())
                .extracting(claim -> claim.id().session())
                .containsExactly("s9");
    }
}

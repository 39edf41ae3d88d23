package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LimitReachedException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the permissions of users on a real node. */
class UserPermissionsTest {
    private static final String RULES = """
            group staff ann
            allow @staff acquire,break *
            allow bob acquire jobs/*
            allow bob share config/*
            allow bob inspect single
            allow eve share config/*
            allow max break jobs/*
            allow ivy inspect jobs/*
            allow ivy inspect config/a
            """;

    @TempDir
    private Path folder;

    private AccessControlledNode server;
    private UserTestClient ann;
    private UserTestClient bob;

    @BeforeEach
    void start() {
        server = new AccessControlledNode(folder, RULES, "ann", "bob", "eve", "ivy", "max", "zed");
        ann = server.guest("ann");
        bob = server.guest("bob");
        ann.open("s");
        bob.open("s");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static void granted(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Granted.class);
    }

    @Test
    void aUserIsNotifiedOfADeferredRelease() {
        AtomicLong claims = new AtomicLong();

        // After a slow cycle, the node appends the release instead of deferring it.
        Await.until("a release is accepted", () -> {
            long claim = claims.incrementAndGet();
            granted(bob.execute(bob.acquire("s", claim, "jobs/1")));
            Command release = new Command.Release(bob.request("s"), new ClaimId("s", claim), 0);
            assertThat(bob.call(id -> new ServiceCall.ExecuteCommand(id, release, true)))
                    .isInstanceOf(ServiceMessage.CommandExecuted.class);
            return bob.acceptedReleases() > 0;
        });

        assertThat(ann.document("jobs/1")).isEmpty();
    }

    @Nested
    class Authentication {

        @Test
        void aClientWithoutCredentialsIsRefused() {
            Credentials nothing = new Credentials("10.9.9.9", null, null);

            assertThatThrownBy(() -> server.control().admit(nothing)).isInstanceOf(NotAuthenticatedException.class);
            server.audited("\"event\":\"denied\",\"user\":\"\",\"what\":\"authenticate\",\"from\":\"10.9.9.9\"");
        }

        @Test
        void anUnknownTokenIsRefusedAndNeverPrinted() {
            String wrong = AccessControlledNode.token("ann") + "x";
            Credentials unknown = new Credentials("10.9.9.9", "Bearer " + wrong, null);

            assertThatThrownBy(() -> server.control().admit(unknown))
                    .isInstanceOf(NotAuthenticatedException.class)
                    .hasMessageNotContaining(wrong);
            server.audited("authenticate");
            assertThat(server.audited()).doesNotContain(wrong);
            assertThat(unknown.toString()).doesNotContain(wrong);
        }

        @Test
        void aUserWithoutAnyRuleIsRefused() {
            assertThatThrownBy(() -> server.guest("zed")).isInstanceOf(NotPermittedException.class);
        }

        @Test
        void aUserWhoMayOnlyInspectCannotOpenASession() {
            UserTestClient ivy = server.guest("ivy");

            assertThat(ivy.denied(new Command.OpenSession("s", "ivy", 1_000_000)))
                    .contains("verb=share");
        }
    }

    @Nested
    class Holding {

        @Test
        void anAllowedCommandIsExecuted() {
            granted(bob.execute(bob.acquire("s", 1, "jobs/1")));
            granted(bob.execute(bob.acquire("s", 2, "jobs/2", UserTestClient.shared())));
            granted(bob.execute(bob.acquire("s", 3, "jobs/3", Demand.permits(2, 4))));
            granted(bob.execute(bob.acquire("s", 4, "config/a", UserTestClient.shared())));
        }

        @Test
        void aDeniedCommandIsNotExecuted() {
            assertThat(bob.denied(bob.acquire("s", 1, "orders/1")))
                    .isEqualTo(
                            "The user does not have the required permission. user=bob verb=acquire lock=\"orders/1\"");
            assertThat(ann.document("orders/1")).isEmpty();
            server.audited("\"event\":\"denied\",\"user\":\"bob\",\"what\":\"acquire\",\"lock\":\"orders/1\"");
        }

        @Test
        void theSharePermissionAllowsNoOtherModesOrPermits() {
            bob.denied(bob.acquire("s", 1, "config/a"));
            bob.denied(bob.acquire("s", 2, "config/a", Demand.of(LockMode.UPDATE)));
            bob.denied(bob.acquire("s", 3, "config/a", Demand.permits(1, 1)));
        }

        @Test
        void aSharedHoldCannotBeUpgraded() {
            granted(bob.execute(bob.acquire("s", 1, "config/a", UserTestClient.shared())));

            Command.Convert more = new Command.Convert(bob.request("s"), new ClaimId("s", 1), LockMode.EXCLUSIVE, true);
            assertThat(bob.execute(more)).isInstanceOf(Reply.Refused.class);
        }

        @Test
        void theSharePermissionAllowsNoValuesOrMergedWork() {
            UserTestClient eve = server.guest("eve");
            eve.open("s");
            granted(eve.execute(eve.acquire("s", 1, "config/a", UserTestClient.shared())));
            Claim work = new Claim(new ClaimId("s", 1), Demand.exclusive(), ClaimOrigin.NONE, "add 3", List.of());
            ann.execute(ann.acquire("s", work, "config/a"));
            Map<ClaimId, String> forged = Map.of(new ClaimId("ann!s", 1), "forged");

            eve.denied(new Command.Attach(eve.request("s"), new ClaimId("s", 1), "forged", 0));
            eve.denied(new Command.Settle(eve.request("s"), new ClaimId("s", 1), forged));

            assertThat(ann.document("config/a")).doesNotContain("forged").contains("wait s/1");
        }

        @Test
        void aLookalikeNameDoesNotMatchARule() {
            bob.denied(bob.acquire("s", 1, "jobs"));
            bob.denied(bob.acquire("s", 2, "JOBS/1"));
            bob.denied(bob.acquire("s", 3, "/jobs/1"));
            bob.denied(bob.acquire("s", 4, "jobs\u2215" + "1"));
            bob.denied(bob.acquire("s", 5, "j\u043ebs/1"));
            bob.denied(bob.acquire("s", 6, "singles"));
        }
    }

    @Nested
    class Breaking {

        @Test
        void aUserWhoMayOnlyBreakGetsNoSession() {
            UserTestClient max = server.guest("max");

            assertThatThrownBy(() -> max.open("s"))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageContaining("verb=share");
        }

        @Test
        void breakingALockNeedsPermission() {
            granted(ann.execute(ann.acquire("s", 1, "jobs/1")));

            assertThat(bob.denied(new Command.BreakHolds(new LockName("jobs/1"), "ann", "mine", 0)))
                    .contains("verb=break");
            assertThat(ann.document("jobs/1")).contains("hold s/1");
        }

        @Test
        void aBreakNamesTheAuthenticatedUserNotTheClaimedOne() {
            granted(bob.execute(bob.acquire("s", 1, "jobs/1")));
            Command.BreakHolds breaking = new Command.BreakHolds(new LockName("jobs/1"), "root", "it \"hangs\"", 0);

            assertThat(ann.execute(breaking)).isEqualTo(Reply.DONE);

            assertThat(bob.execute(new Command.Release(bob.request("s"), new ClaimId("s", 1), 0)))
                    .isInstanceOfSatisfying(
                            Reply.Broken.class,
                            broken -> assertThat(broken.by()).isEqualTo("ann (root)"));
            server.audited("\"event\":\"break\",\"user\":\"ann\",\"lock\":\"jobs/1\",\"by\":\"ann (root)\","
                    + "\"reason\":\"it \\\"hangs\\\"\",\"outcome\":\"done\",\"holder\":");
            server.audited("\"sessionOf\":\"bob\"");
        }

        @Test
        void aBreakOfAFreeLockIsAudited() {
            assertThat(ann.execute(new Command.BreakHolds(new LockName("idle"), "ann", "why not", 0)))
                    .isEqualTo(Reply.UNKNOWN);

            server.audited("\"lock\":\"idle\",\"by\":\"ann\",\"reason\":\"why not\",\"outcome\":\"nothing to do\"");
        }
    }

    @Nested
    class Seeing {

        @BeforeEach
        void locksAreHeld() {
            List<String> names =
                    List.of("config/a", "config/ab", "config/b", "jobs/1", "jobs/2", "orders/1", "single", "singles");
            IntStream.range(0, names.size()).forEach(i -> granted(ann.execute(ann.acquire("s", i + 1, names.get(i)))));
        }

        @Test
        void onlyNamesAreListedThatTheUserMaySee() {
            UserTestClient ivy = server.guest("ivy");

            assertThat(ivy.list("", "", 100)).containsExactly("config/a", "jobs/1", "jobs/2");
            assertThat(ivy.list("c", "", 100)).containsExactly("config/a");
            assertThat(ivy.list("config/ab", "", 100)).isEmpty();
            assertThat(ivy.list("orders/", "", 100)).isEmpty();
            assertThat(ivy.list("jobs/2", "", 100)).containsExactly("jobs/2");
            assertThat(bob.list("", "", 100))
                    .containsExactly("config/a", "config/ab", "config/b", "jobs/1", "jobs/2", "single");
        }

        @Test
        void aFilteredListIsPagedCorrectly() {
            assertThat(bob.list("", "", 2)).containsExactly("config/a", "config/ab");
            assertThat(bob.list("", "config/ab", 2)).containsExactly("config/b", "jobs/1");
            assertThat(bob.list("", "jobs/1", 2)).containsExactly("jobs/2", "single");
            assertThat(bob.list("", "single", 2)).isEmpty();
        }

        @Test
        void inspectingALockNeedsPermission() {
            UserTestClient ivy = server.guest("ivy");

            assertThat(ivy.document("config/a")).contains("hold ann!s/1");
            assertThat(UserTestClient.denied(ivy.inspect("config/ab"))).contains("verb=inspect lock=\"config/ab\"");
            assertThat(UserTestClient.denied(ivy.inspect("nowhere"))).contains("verb=inspect");
        }

        @Test
        void aStoredClaimOnSeveralLocksDoesNotShowTheOthers() {
            granted(ann.execute(ann.together("s", 20, "jobs/8", "jobs/9", "orders/9")));

            assertThat(bob.document("jobs/8")).contains("hold ann!s/20").doesNotContain("orders/9");
        }

        @Test
        void aListingThatSpansTooManyRulesIsRefused() {
            StringBuilder rules = new StringBuilder();
            IntStream.rangeClosed(0, FilteredNameListing.MAX_REQUESTS)
                    .forEach(i -> rules.append("allow ivy inspect x").append(i).append("y*\n"));
            server.write("rules", rules + "allow ann acquire *\n");
            UserTestClient ivy = awaited("x3y");

            ServiceMessage.Response all = ivy.call(id -> new ServiceCall.ListNames(id, "", "", 10));
            assertThat(all)
                    .isInstanceOfSatisfying(
                            ServiceMessage.Failed.class,
                            failed -> assertThat(failed.why())
                                    .isInstanceOf(LimitReachedException.class)
                                    .hasMessageContaining("longer prefix"));
            assertThat(ivy.list("x3", "", 10)).isEmpty();
        }

        private UserTestClient awaited(String name) {
            UserTestClient ivy = server.guest("ivy");
            Await.until("the rules are read", () -> ivy.inspect(name) instanceof ServiceMessage.LockInspected);
            return ivy;
        }
    }

    @Test
    void aDeadlockReportHidesLocksThatTheUserMayNotSee() {
        ClaimOrigin left = new ClaimOrigin("", "", "left");
        ClaimOrigin right = new ClaimOrigin("", "", "right");
        bob.execute(bob.acquire("s", claim(1, left), "jobs/1"));
        ann.execute(ann.acquire("s", claim(2, right), "jobs/2"));
        ann.execute(ann.acquire("s", claim(3, right), "orders/1"));
        UserTestClient third = server.guest("ann");
        third.open("t");
        ClaimOrigin middle = new ClaimOrigin("", "", "middle");
        third.execute(
                third.acquire("t", new Claim(new ClaimId("t", 1), Demand.exclusive(), middle, "", List.of()), "x"));
        third.execute(third.acquire(
                "t", new Claim(new ClaimId("t", 2), Demand.exclusive(), middle, "", List.of()), "jobs/1"));
        ann.execute(new Command.Acquire(new Command.RequestId("s", 100, 0), new LockName("x"), claim(4, right), true));

        Reply circle = bob.execute(bob.acquire("s", claim(5, left), "jobs/2"));

        assertThat(circle)
                .isInstanceOfSatisfying(
                        Reply.Deadlock.class,
                        deadlock -> assertThat(deadlock.cycle())
                                .extracting(wait -> wait.lock().value())
                                .contains("jobs/1", "jobs/2", "(hidden)")
                                .doesNotContain("x"));
    }

    private static Claim claim(long number, ClaimOrigin origin) {
        return new Claim(new ClaimId("s", number), Demand.exclusive(), origin, "", List.of());
    }

    @Test
    void allowedAndDeniedCallsEachGetOneResponse() {
        long first = bob.begin(List.of(
                id -> new ServiceCall.ExecuteCommand(id, bob.acquire("s", 1, "jobs/1")),
                id -> new ServiceCall.ExecuteCommand(id, bob.acquire("s", 2, "orders/1")),
                id -> new ServiceCall.InspectLock(id, new LockName("orders/1")),
                id -> new ServiceCall.ListNames(id, "", "", 10),
                id -> new ServiceCall.ExecuteCommand(id, new Command.Tick())));

        UserTestClient.denied(bob.awaited(first + 1));
        UserTestClient.denied(bob.awaited(first + 2));
        assertThat(bob.awaited(first)).isInstanceOf(ServiceMessage.CommandExecuted.class);
        assertThat(bob.awaited(first + 3)).isInstanceOf(ServiceMessage.NamesListed.class);
        UserTestClient.denied(bob.awaited(first + 4));
    }
}

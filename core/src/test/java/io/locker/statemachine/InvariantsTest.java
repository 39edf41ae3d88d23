package io.locker.statemachine;

import static io.locker.statemachine.ClaimFixtures.exclusive;
import static io.locker.statemachine.ClaimFixtures.id;
import static io.locker.statemachine.ClaimFixtures.permits;
import static io.locker.statemachine.ClaimFixtures.shared;
import static io.locker.statemachine.ClaimFixtures.update;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.LockView.Waiter;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Breaks each invariant by hand, to see that it is noticed. */
class InvariantsTest {
    private final LockState lock = new LockState(ClaimFixtures.NAME);
    private final OperationContext context = OperationContext.atStore(7, StateMachineLimits.defaults(), false);

    private static Grant grant(Claim claim) {
        return new Grant(claim, 1024, 1);
    }

    private void assertBroken(String sentence) {
        assertThatThrownBy(() -> Invariants.check(lock))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith(sentence);
    }

    @Nested
    class OfALock {

        @Test
        void twoExclusiveHoldersAreDetected() {
            lock.holders.add(grant(exclusive("a1")));
            lock.holders.add(grant(exclusive("b1")));
            assertBroken("The lock has more than one exclusive holder.");
        }

        @Test
        void aReaderBesideAnExclusiveHolderIsDetected() {
            lock.holders.add(grant(exclusive("a1")));
            lock.holders.add(grant(shared("b1")));
            assertBroken("The lock has both an exclusive holder and other holders.");
        }

        @Test
        void twoHoldersForUpdateAreDetected() {
            lock.holders.add(grant(update("a1")));
            lock.holders.add(grant(update("b1")));
            assertBroken("The lock has more than one holder in update mode.");
        }

        @Test
        void aLingeringHoldThatExcludesNobodyIsDetected() {
            lock.holders.linger(new Grant.LingeringGrant(grant(exclusive("a1")), 9));
            lock.holders.add(grant(exclusive("b1")));
            assertBroken("The lock has more than one exclusive holder.");
        }

        @Test
        void morePermitsThanThereAreAreDetected() {
            lock.holders.add(grant(permits("a1", 2, 3)));
            lock.holders.add(grant(permits("b1", 2, 3)));
            assertBroken("The granted permits exceed the semaphore's limit.");
        }

        @Test
        void holdersOfTwoKindsAreDetected() {
            lock.holders.add(grant(permits("a1", 1, 3)));
            lock.holders.add(grant(permits("b1", 1, 4)));
            assertBroken("The claims disagree on the number of permits.");
        }

        @Test
        void countsThatAreNotThoseOfTheHoldersAreDetected() {
            lock.holders.add(grant(shared("a1")));
            lock.holders.replace(grant(exclusive("b1")), grant(shared("a1")));
            assertBroken("The recorded counts do not match the holders.");
        }

        @Test
        void aClaimThatHoldsAndWaitsIsDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.queue.add(id("a1"), new Waiter(exclusive("a1"), 1));
            assertBroken("A claim appears twice. claim=a/1");
        }

        @Test
        void aClaimThatHoldsAndHasANoteIsDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.note(id("a1"), new Reply.Settled("3"));
            assertBroken("A claim appears twice. claim=a/1");
        }

        @Test
        void aQueueOutOfOrderIsDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.drawn = 9;
            lock.queue.add(id("b1"), new Waiter(exclusive("b1"), 3));
            lock.queue.add(id("c1"), new Waiter(exclusive("c1"), 2));
            assertBroken("The queue is not sorted by queue number.");
        }

        @Test
        void aTicketNumberThatWasNeverIssuedIsDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.queue.add(id("b1"), new Waiter(exclusive("b1"), 2));
            assertBroken("A waiter has a queue number that was never issued.");
        }

        @Test
        void waitersOfTwoKindsAreDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.acquire(exclusive("b1"), context);
            lock.drawn = 3;
            lock.queue.add(id("c1"), new Waiter(permits("c1", 1, 2), 3));
            assertBroken("The waiting claims disagree on the number of permits.");
        }

        @Test
        void aGrantableWaiterAtTheHeadOfTheQueueIsDetected() {
            lock.acquire(exclusive("a1"), context);
            lock.acquire(exclusive("b1"), context);
            lock.leave(id("a1"));
            assertBroken("The first waiter could be granted the lock but is still waiting.");
        }

        @Test
        void aGrantableUpgradeThatStillWaitsIsDetected() {
            lock.acquire(update("a1"), context);
            lock.acquire(shared("b1"), context);
            lock.convert(id("a1"), LockMode.EXCLUSIVE, context);
            lock.leave(id("b1"));
            assertBroken("A hold that could be upgraded is still waiting.");
        }

        @Test
        void anUpgradeWithoutAHolderIsDetected() {
            lock.acquire(shared("b1"), context);
            lock.upgrading = id("a1");
            assertBroken("A claim is waiting for an upgrade without holding the lock.");
        }

        @Test
        void anUpgradeOfAReaderIsDetected() {
            lock.acquire(shared("a1"), context);
            lock.acquire(shared("b1"), context);
            lock.upgrading = id("a1");
            assertBroken("A hold that is not in update mode is waiting for an upgrade.");
        }

        @Test
        void aFreeLockThatKeepsAValueIsDetected() {
            lock.attached = new LockAttachment("x", 1, 0);
            assertBroken("A free lock has an attached value without an expiry time.");
        }

        @Test
        void anIdleLockThatKeepsStateIsDetected() {
            lock.drawn = 1;
            assertBroken("An idle lock still has a queue number or an attached value.");
        }
    }

    @Nested
    class OfATable {
        private final LockTableFixture table = new LockTableFixture();

        @BeforeEach
        void fill() {
            table.open("a", "b");
            table.acquireAll(exclusive("a1"), "x", "y");
            table.acquireAll(exclusive("b1"), "y", "x");
            table.acquire("z", exclusive("a2"));
        }

        private void assertBroken(Consumer<LockTable> damage, String sentence) {
            damage.accept(table.table());
            assertThatThrownBy(() -> Invariants.check(table.table()))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith(sentence);
        }

        private LockState at(String name) {
            return table.table().locks.open(new LockName(name));
        }

        @Test
        void aClaimOfNoSessionIsDetected() {
            assertBroken(
                    damaged -> damaged.sessions.all().forEach(session -> session.forget(id("a2"))),
                    "A claim belongs to no session. claim=a/2");
        }

        @Test
        void aClaimThatNoLockHasIsDetected() {
            assertBroken(
                    damaged -> damaged.sessions
                            .all()
                            .forEach(session -> session.place(id("a9"), List.of(ClaimFixtures.NAME))),
                    "A session has a claim that none of its locks contains.");
        }

        @Test
        void anIdleLockThatTakesSpaceIsDetected() {
            table.table().sessions.all().forEach(session -> session.forget(id("a2")));
            assertBroken(
                    damaged -> {
                        at("z").leave(id("a2"));
                        at("z").drawn = 0;
                    },
                    "An idle lock is still in the table.");
        }

        @Test
        void aTimedChangeThatIsNotScheduledIsDetected() {
            assertBroken(
                    damaged -> at("z").attached = new LockAttachment("x", 1, Long.MAX_VALUE),
                    "The lock's next timed change is not scheduled.");
        }

        @Test
        void aClaimThatHoldsSomeOfItsLocksIsDetected() {
            assertBroken(damaged -> at("y").leave(id("a1")), "A claim holds only some of its locks. claim=a/1");
        }

        @Test
        void aClaimThatWaitsForSomeOfItsLocksIsDetected() {
            assertBroken(damaged -> at("y").leave(id("b1")), "A claim is waiting for only some of its locks.");
        }

        @Test
        void aGrantWithoutATokenIsDetected() {
            assertBroken(
                    damaged -> at("z").holders.replace(grant(exclusive("a2")), new Grant(exclusive("a2"), 0, 0)),
                    "A grant in the table has no token.");
        }

        @Test
        void aTokenThatWasNeverCountedIsDetected() {
            Grant beyond = new Grant(exclusive("a2"), Long.MAX_VALUE, 1);
            assertBroken(
                    damaged -> at("z").holders.replace(grant(exclusive("a2")), beyond),
                    "A token is above the counter.");
        }
    }
}

package io.locker.statemachine;

import static io.locker.statemachine.ClaimFixtures.NAME;
import static io.locker.statemachine.ClaimFixtures.exclusive;
import static io.locker.statemachine.ClaimFixtures.id;
import static io.locker.statemachine.ClaimFixtures.withPayload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockDocumentCodecTest {
    private static final long NOW = 1_700_000_000_000_000L;
    private static final ClaimOrigin ORIGIN = new ClaimOrigin("web-1 (pid 811)", "nightly", "");

    private final LockState lock = new LockState(NAME);
    private final OperationContext context = OperationContext.atStore(NOW, StateMachineLimits.defaults(), false);

    private static ClaimId web(int number) {
        return new ClaimId("3f9c2a7be01d4c55a8b1c2d3e4f50617", number);
    }

    private static LockState decode(String document) {
        return LockDocumentCodec.decode(NAME, document, 7, NOW);
    }

    @Test
    void anExcerptShowsTheFirstWaiters() {
        lock.acquire(exclusive("a1"), context);
        lock.acquire(exclusive("b1"), context);
        lock.acquire(exclusive("c1"), context);
        lock.stamp(7, NOW);

        LockState shown = decode(LockExcerpt.of(lock, 1, 1_000).document());

        assertThat(shown.grants()).isEqualTo(lock.grants());
        assertThat(shown.queue()).isEqualTo(lock.queue().subList(0, 1));
        assertThat(shown.drawn()).isEqualTo(3);
        assertThat(LockExcerpt.of(lock, 1, 1_000).isTruncated()).isTrue();
        assertThat(LockExcerpt.of(lock, 2, 1_000)).isEqualTo(new LockExcerpt(LockDocumentCodec.encode(lock), false));
    }

    @Test
    void anExcerptOfVeryMuchWorkShowsWhatAMessageCanHold() {
        for (int number = 1; number <= 40; number++) {
            lock.acquire(withPayload("b" + number, "x".repeat(65_536)), context);
        }
        lock.stamp(7, NOW);

        assertThat(decode(LockExcerpt.of(lock, 100, 1 << 20).document()).queue())
                .hasSize(15);
    }

    @Test
    void anExcerptOfVeryManyReadersKeepsTheUpgradeAndTheFirstWaiter() {
        for (int number = 1; number <= 1_000; number++) {
            lock.acquire(Claim.of(new ClaimId("a", number), Demand.of(LockMode.SHARED), ClaimOrigin.NONE), context);
        }
        ClaimId upgrading = new ClaimId("b", 1);
        lock.acquire(Claim.of(upgrading, Demand.of(LockMode.UPDATE), ClaimOrigin.NONE), context);
        lock.convert(upgrading, LockMode.EXCLUSIVE, context);
        lock.acquire(exclusive("c1"), context);
        lock.stamp(7, NOW);

        LockExcerpt excerpt = LockExcerpt.of(lock, 100, 2_000);

        assertThat(excerpt.isTruncated()).isTrue();
        assertThat(excerpt.document()).hasSizeLessThan(2_000);
        assertThat(decode(excerpt.document()).upgrading()).contains(upgrading);
        assertThat(decode(excerpt.document()).queue()).isEqualTo(lock.queue());
    }

    @Test
    void theClientsNamedInEachLineCanBeRewritten() {
        String document = """
                locker 1
                drawn 9
                hold a/4 update token=3072 since=17 holder=web%201 with=x with=y
                upgrade a/4
                linger a/1 shared token=2048 since=16 until=18
                wait a/17 exclusive 9 actor=t payload=add%203
                result a/16 text=12
                broken a/2 token=1024 by=ann reason=stuck
                value at=17 until=30 text=slot-42
                """;

        String renamed = LockDocumentCodec.renamed(
                document,
                claim -> Claim.of(new ClaimId("b", claim.id().number()), claim.demand(), claim.origin()),
                id -> new ClaimId("c", id.number()));

        assertThat(renamed).isEqualTo("""
                        locker 1
                        drawn 9
                        hold b/4 update token=3072 since=17 holder=web%201
                        upgrade c/4
                        linger b/1 shared token=2048 since=16 until=18
                        wait b/17 exclusive 9 actor=t
                        result c/16 text=12
                        broken c/2 token=1024 by=ann reason=stuck
                        value at=17 until=30 text=slot-42
                        """);
        assertThat(LockDocumentCodec.renamed(document, claim -> claim, id -> id))
                .isEqualTo(document);
        assertThat(LockDocumentCodec.renamed("", claim -> claim, id -> id)).isEmpty();
        assertThatThrownBy(() -> LockDocumentCodec.renamed("locker 1\nfuture a/1\n", claim -> claim, id -> id))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** One file for each feature, compared to the letter: a document in a store outlives the program that wrote it. */
    @Nested
    class Golden {

        @Test
        void anExclusiveHoldIsShort() {
            lock.acquire(Claim.of(web(12), Demand.exclusive(), ORIGIN), context);

            String document = matches("exclusive");
            assertThat(document.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(150);
        }

        @Test
        void aHoldShowsItsTokenOnceWritten() {
            lock.acquire(Claim.of(web(12), Demand.exclusive(), ORIGIN), context);
            lock.stamp(7, NOW);

            matches("settled");
        }

        @Test
        void waitersShowTheirNumbers() {
            lock.acquire(exclusive("a1"), context);
            lock.acquire(Claim.of(web(12), Demand.of(LockMode.SHARED), new ClaimOrigin("h", "p", "thread 1")), context);
            lock.acquire(ClaimFixtures.withPayload("b1", "add 3%\n"), context);
            lock.withdraw(web(12), context);

            matches("queue");
        }

        @Test
        void aHoldWaitsToBecomeExclusive() {
            lock.acquire(ClaimFixtures.update("a1"), context);
            lock.acquire(ClaimFixtures.shared("b1"), context);
            lock.convert(id("a1"), LockMode.EXCLUSIVE, context);
            lock.acquire(ClaimFixtures.shared("c1"), context);

            matches("modes");
        }

        @Test
        void permitsShowTheirLimit() {
            lock.acquire(ClaimFixtures.permits("a1", 2, 3), context);
            lock.acquire(ClaimFixtures.permits("b1", 2, 3), context);

            matches("semaphore");
        }

        @Test
        void aHoldLingersUntilItsTime() {
            lock.acquire(Claim.of(id("a1"), Demand.exclusive(), ORIGIN), context);
            lock.stamp(6, NOW - 5);
            lock.release(id("a1"), NOW + 30_000_000, context);
            lock.acquire(exclusive("b1"), context);

            matches("linger");
        }

        @Test
        void resultsWaitToBeFetched() {
            lock.acquire(ClaimFixtures.withPayload("a1", "add 1"), context);
            lock.acquire(ClaimFixtures.withPayload("b1", "add 2"), context);
            lock.acquire(ClaimFixtures.withPayload("c1", "add 3"), context);
            lock.settle(id("a1"), Map.of(id("b1"), "3 items", id("c1"), ""), context);

            matches("merged");
        }

        @Test
        void aBrokenHoldLeavesANote() {
            lock.acquire(exclusive("a1"), context);
            lock.stamp(6, NOW - 5);
            lock.acquire(exclusive("b1"), context);
            lock.breakHolds("ann", "stuck since noon", context);

            matches("broken");
        }

        @Test
        void aValueShowsItsTimes() {
            lock.acquire(exclusive("a1"), context);
            lock.attach(id("a1"), new LockAttachment("slot 42", NOW, NOW + 300_000_000), context);

            matches("value");
        }

        @Test
        void oddCharactersAreEscaped() {
            String text = "blank tab\t break\n percent% nbsp\u00a0 line\u2028 half\ud83d whole😀 名";
            lock.acquire(Claim.of(new ClaimId("a b/c", 1), Demand.exclusive(), new ClaimOrigin(text, "", "")), context);

            matches("escapes");
        }

        private String matches(String feature) {
            String document = LockDocumentCodec.encode(lock);
            GoldenFiles.assertSame("lock-document/" + feature + ".txt", document);
            lock.stamp(7, NOW);
            assertThat(LockDocumentCodec.encode(decode(document))).isEqualTo(LockDocumentCodec.encode(lock));
            return document;
        }
    }

    @Nested
    class OpenGrants {

        @Test
        void getTheTokenOfTheRevisionTheyAreReadWith() {
            lock.acquire(exclusive("a1"), context);
            LockState read = decode(LockDocumentCodec.encode(lock));

            assertThat(read.grants()).containsExactly(new Grant(exclusive("a1"), 7 * 1024, NOW));
        }

        @Test
        void keepThatTokenWhenOthersWrite() {
            lock.acquire(exclusive("a1"), context);
            LockState read = decode(LockDocumentCodec.encode(lock));
            LockState later = LockDocumentCodec.decode(NAME, LockDocumentCodec.encode(read), 8, NOW + 1);

            assertThat(later.grants()).isEqualTo(read.grants());
        }
    }

    @Nested
    class Unreadable {

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                quoteCharacter = '`',
                value = {
                    "``|The document must begin with \"locker 1\".|1",
                    "locker 2;drawn 1;|The document must begin with \"locker 1\".|1",
                    "locker 1;drawn 1|The last line is incomplete.|2",
                    "locker 1;;|A word is missing.|2",
                    "locker 1;dream 1;|The document has a line that this version does not support. fact=dream|2",
                    "locker 1;drawn;|A word is missing.|2",
                    "locker 1;drawn -1;|A number must consist of decimal digits and be in range. text=-1|2",
                    "locker 1;drawn 1 2;|The line has an unknown field. field=2|2",
                    "locker 1;`drawn  1`;|The line has an extra space.|2",
                    "locker 1;hold a/1;|A word is missing.|2",
                    "locker 1;hold a exclusive;|A claim id must have the form session/number. text=a|2",
                    "locker 1;hold a/1 rude;|A demand must be a mode or permits/limit. text=rude|2",
                    "locker 1;hold a/1 exclusive colour=red;|The line has an unknown field. field=colour=red|2",
                    "locker 1;hold a/1 exclusive holder=;|An empty field must be omitted. field=holder|2",
                    "locker 1;hold a/1 exclusive holder=%4;|An escape is incomplete. text=%4|2",
                    "locker 1;hold a/1 exclusive;hold b/1 shared;|Two holds conflict. claim=b/1|3",
                    "locker 1;hold a/1 shared;hold a/1 shared;|A claim appears twice. claim=a/1|3",
                    "locker 1;hold a/1 shared;hold b/1 1/3;|The claims disagree on the number of permits. demand=1/3|3",
                    "locker 1;hold a/1 2/3;hold b/1 2/3;|Two holds conflict. claim=b/1|3",
                    "locker 1;upgrade a/1;|An upgrading hold must be in update mode. claim=a/1|2",
                    "locker 1;linger a/1 shared;|A lingering hold must have an end time. claim=a/1|2",
                    "locker 1;hold a/1 exclusive;wait b/1 shared 2;"
                            + "|A claim's number is out of order or was never issued. claim=b/1 number=2|3",
                })
        void isRefusedWithOneClearSentence(String lines, String why, int line) {
            String document = lines.replace("`", "").replace(';', '\n');

            assertThatThrownBy(() -> decode(document))
                    .isInstanceOf(UnreadableDataException.class)
                    .hasMessage("The lock's document cannot be read. why=\"" + why + "\" lock=orders/42 line=" + line);
        }
    }

    @Nested
    class Requests {

        @Test
        void areReadAsTheyWereWritten() {
            Claim claim = new Claim(web(12), Demand.permits(2, 8), ORIGIN, "a\nb", List.of());
            for (InboxRequest request :
                    List.of(InboxRequest.claim(claim), InboxRequest.withdraw(web(12)), InboxRequest.release(web(12)))) {
                assertThat(request.encode()).doesNotContain("\n");
                assertThat(InboxRequest.decode(request.encode())).isEqualTo(request);
                assertThat(request.id()).isEqualTo(web(12));
            }
        }

        @Test
        void haveAReadableForm() {
            assertThat(InboxRequest.claim(Claim.of(id("a1"), Demand.permits(2, 8), ORIGIN))
                            .encode())
                    .isEqualTo("claim a/1 2/8 holder=web-1%20(pid%20811) purpose=nightly");
            assertThat(InboxRequest.withdraw(id("a1")).encode()).isEqualTo("withdraw a/1");
            assertThat(InboxRequest.release(id("a1")).encode()).isEqualTo("release a/1");
        }

        @Test
        void thatAreUnknownAreRefused() {
            assertThatThrownBy(() -> InboxRequest.decode("steal a/1"))
                    .isInstanceOf(UnreadableDataException.class)
                    .hasMessage("The request cannot be read. why=\"This version of Locker does not"
                            + " support this type of request."
                            + " request=steal\" text=steal a/1");
        }

        @Test
        void haveTheSameEffectAsTheirOperations() {
            OperationContext fold = OperationContext.atStore(NOW, StateMachineLimits.defaults(), false);
            lock.applyRequest(InboxRequest.claim(exclusive("a1")), fold);
            lock.applyRequest(InboxRequest.claim(exclusive("b1")), fold);

            assertThat(lock.applyRequest(InboxRequest.release(id("a1")), fold)).isEqualTo(Reply.RELEASED);
            assertThat(lock.grant(id("b1"))).isPresent();
            assertThat(lock.applyRequest(InboxRequest.withdraw(id("b1")), fold)).isEqualTo(Reply.WITHDRAWN);
            assertThat(lock.isIdle()).isTrue();
        }
    }

    @Test
    void onlyAQueuedClaimOrAnUpgradeIsAWaiter() {
        String held = "locker 1\nhold a/1 update purpose=wait\n";

        assertThat(LockDocumentCodec.hasWaiter(held)).isFalse();
        assertThat(LockDocumentCodec.hasWaiter(held + "upgrade a/1\n")).isTrue();
        assertThat(LockDocumentCodec.hasWaiter(held + "wait b/1 exclusive 2\n")).isTrue();
    }

    @Test
    void aLingeringHoldIsNoMentionOfItsSession() {
        String lingering = "locker 1\nlinger s7/1 shared token=2048 since=1 until=9\n";
        String waiting = lingering + "wait s7/2 exclusive 2\n";

        assertThat(LockDocumentCodec.mentions(lingering, "s7")).isFalse();
        assertThat(LockDocumentCodec.mentions(waiting, "s7")).isTrue();
        assertThat(LockDocumentCodec.mentions(waiting, "s8")).isFalse();
    }
}

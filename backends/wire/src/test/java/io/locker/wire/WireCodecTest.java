package io.locker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.InvalidProtocolBufferException;
import io.locker.api.DeadlockException;
import io.locker.api.LockException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.wire.proto.Proto;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the wire format preserves every value. */
class WireCodecTest {
    private static final int TIMES = 300;

    /** The commands that only the server may issue, or that only stored logs contain. */
    private static final Set<Class<?>> NO_BUSINESS_OF_A_CLIENT = Set.of(
            Command.ExpireSession.class,
            Command.NewTerm.class,
            Command.Tick.class,
            Command.RaiseTokens.class,
            Command.ReleaseOne.class);

    private final RandomRecords samples = new RandomRecords(1);

    static Stream<Class<?>> commands() {
        return RandomRecords.kinds(Command.class).stream();
    }

    static Stream<Class<?>> calls() {
        return RandomRecords.kinds(ServiceCall.class).stream().filter(kind -> kind != ServiceCall.ExecuteCommand.class);
    }

    static Stream<Class<?>> replies() {
        return RandomRecords.kinds(Reply.class).stream().filter(kind -> kind != Reply.DeadlockStep.class);
    }

    static Stream<Class<?>> events() {
        return RandomRecords.kinds(Event.class).stream();
    }

    static Stream<Class<?>> words() {
        return RandomRecords.kinds(ServiceMessage.class).stream().filter(kind -> kind != ServiceMessage.Failed.class);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyClientCommandSurvivesARoundTrip(Class<?> kind) {
        for (int i = 1; i <= TIMES; i++) {
            ServiceCall call = new ServiceCall.ExecuteCommand(i, (Command) samples.make(kind));
            Proto.Call written = ServiceCallCodec.write(call);

            if (NO_BUSINESS_OF_A_CLIENT.contains(kind)) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> ServiceCallCodec.read(written))
                        .withMessage("This version of Locker does not support this type of call.");
            } else {
                assertThat(ServiceCallCodec.read(through(written))).isEqualTo(call);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("calls")
    void everyOtherCallSurvivesARoundTrip(Class<?> kind) {
        for (int i = 0; i < TIMES; i++) {
            ServiceCall call = (ServiceCall) samples.make(kind);

            assertThat(ServiceCallCodec.read(through(ServiceCallCodec.write(call))))
                    .isEqualTo(call);
        }
    }

    @ParameterizedTest
    @MethodSource("words")
    void everyMessageSurvivesARoundTrip(Class<?> kind) {
        for (int i = 0; i < TIMES; i++) {
            ServiceMessage message = (ServiceMessage) samples.make(kind);

            assertThat(ServiceMessageCodec.read(through(ServiceMessageCodec.write(message))))
                    .isEqualTo(message);
        }
    }

    @ParameterizedTest
    @MethodSource("replies")
    void everyReplySurvivesARoundTrip(Class<?> kind) {
        for (int i = 0; i < TIMES; i++) {
            ServiceMessage message = new ServiceMessage.CommandExecuted(i, (Reply) samples.make(kind), null);

            assertThat(ServiceMessageCodec.read(through(ServiceMessageCodec.write(message))))
                    .isEqualTo(message);
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void everyEventSurvivesARoundTrip(Class<?> kind) {
        for (int i = 0; i < TIMES; i++) {
            ServiceMessage message = new ServiceMessage.SessionEvent((Event) samples.make(kind), null);

            assertThat(ServiceMessageCodec.read(through(ServiceMessageCodec.write(message))))
                    .isEqualTo(message);
        }
    }

    @Test
    void aReleaseSaysWhetherItMayBeDeferred() {
        ServiceCall call = new ServiceCall.ExecuteCommand(1, (Command) samples.make(Command.Release.class), true);

        assertThat(ServiceCallCodec.read(through(ServiceCallCodec.write(call)))).isEqualTo(call);
    }

    @Test
    void everyFailureSurvivesARoundTrip() {
        IntStream.range(0, 5).mapToObj(samples::failure).forEach(why -> {
            ServiceMessage.Failed read = failed(through(ServiceMessageCodec.write(new ServiceMessage.Failed(7, why))));

            assertThat(read.id()).isEqualTo(7);
            assertThat(read.why()).hasSameClassAs(why).hasMessage(why.getMessage());
            if (why instanceof DeadlockException deadlock) {
                assertThat(((DeadlockException) read.why()).cycle()).isEqualTo(deadlock.cycle());
            }
        });
    }

    @Test
    void aFailureOfAnUnknownKindLeavesTheOutcomeUnknown() {
        Proto.Word message = Proto.Word.newBuilder()
                .setFailed(Proto.Failed.newBuilder().setId(3).setCodeValue(77).setMessage("New."))
                .build();

        assertThat(failed(message).why().effect()).isEqualTo(LockException.Effect.UNKNOWN);
    }

    private static ServiceMessage.Failed failed(Proto.Word message) {
        if (ServiceMessageCodec.read(message) instanceof ServiceMessage.Failed failed) {
            return failed;
        }
        throw new AssertionError("It is no failure.");
    }

    private static Proto.Call through(Proto.Call call) {
        try {
            return Proto.Call.parseFrom(call.toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static Proto.Word through(Proto.Word message) {
        try {
            return Proto.Word.parseFrom(message.toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    @Nested
    class OfWhatMakesNoSense {

        private void refused(Proto.Call.Builder call, String sentence) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ServiceCallCodec.read(call.build()))
                    .withMessageStartingWith(sentence);
        }

        private Proto.Call.Builder acquire(Proto.Claim.Builder claim) {
            return Proto.Call.newBuilder()
                    .setId(1)
                    .setAcquire(Proto.Acquire.newBuilder()
                            .setRequest(
                                    Proto.Request.newBuilder().setSession("s").setNumber(1))
                            .setLock("a")
                            .setClaim(claim));
        }

        private Proto.Claim.Builder claim() {
            return Proto.Claim.newBuilder().setId(Proto.ClaimId.newBuilder().setNumber(1));
        }

        @Test
        void aValidCallIsDecoded() {
            assertThat(ServiceCallCodec.read(acquire(claim()).build())).isInstanceOf(ServiceCall.ExecuteCommand.class);
        }

        @Test
        void anEmptyCallIsRefused() {
            refused(Proto.Call.newBuilder().setId(1), "This version of Locker does not support this type of call.");
        }

        @Test
        void aMissingFieldIsNamedInTheError() {
            Proto.Acquire nothing = Proto.Acquire.getDefaultInstance();
            refused(Proto.Call.newBuilder().setAcquire(nothing), "A session id must have 1 to 128 characters.");
            refused(acquire(Proto.Claim.newBuilder()), "The number of a claim must be greater than 0.");
            refused(
                    Proto.Call.newBuilder().setBeat(Proto.Beat.getDefaultInstance()),
                    "A session id must have 1 to 128");
            refused(
                    Proto.Call.newBuilder().setResume(Proto.Resume.getDefaultInstance()),
                    "A session id must have 1 to 128");
            refused(Proto.Call.newBuilder().setLook(Proto.Look.getDefaultInstance()), "A lock name must not be empty.");
        }

        @Test
        void anInvalidDemandIsRefused() {
            refused(acquire(claim().setDemand(demand(2, 0, 0))), "Permits require a limit.");
            refused(
                    acquire(claim().setDemand(demand(3, 2, 2))),
                    "The number of permits must be between 1 and the limit.");
            refused(acquire(claim().setDemand(demand(1, -5, 2))), "A semaphore must have at least one permit.");
            refused(
                    acquire(claim().setDemand(demand(0, 0, 9))),
                    "This version of Locker does not support this lock mode.");
        }

        private Proto.Demand demand(int permits, int limit, int mode) {
            return Proto.Demand.newBuilder()
                    .setPermits(permits)
                    .setLimit(limit)
                    .setModeValue(mode)
                    .build();
        }

        @Test
        void aClaimOnSeveralLocksIsRefused() {
            refused(acquire(claim().addTogether("b")), "A claim must not name several locks");
        }

        @Test
        void aClaimThatIsSettledTwiceIsRefused() {
            Proto.Result result = Proto.Result.newBuilder()
                    .setClaim(Proto.ClaimId.newBuilder().setSession("t").setNumber(1))
                    .build();
            refused(
                    Proto.Call.newBuilder()
                            .setSettle(Proto.Settle.newBuilder()
                                    .setRequest(Proto.Request.newBuilder()
                                            .setSession("s")
                                            .setNumber(1))
                                    .setClaim(Proto.ClaimId.newBuilder().setNumber(1))
                                    .addResults(result)
                                    .addResults(result)),
                    "A claim must not be settled twice.");
        }

        @Test
        void aNegativeTimeIsRefused() {
            refused(
                    Proto.Call.newBuilder()
                            .setOpenSession(Proto.OpenSession.newBuilder()
                                    .setSession("s")
                                    .setLease(-1)),
                    "The lease must not be negative.");
        }

        @Test
        void aMessageOfAnUnknownKindIsSkipped() {
            assertThat(ServiceMessageCodec.read(Proto.Word.getDefaultInstance()))
                    .isNull();
        }

        @Test
        void aReplyOfAnUnknownKindIsRefused() {
            Proto.Word message = Proto.Word.newBuilder()
                    .setReplied(Proto.Replied.newBuilder().setId(1))
                    .build();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ServiceMessageCodec.read(message))
                    .withMessage("This version of Locker does not support this type of reply.");
        }
    }

    @Nested
    class OfDamage {
        private static final int ROUNDS = 8_000;

        /** Each damaged call is either decoded, or refused with a clear message. */
        @Test
        void damagedCallsAreReadOrRefused() {
            List<Class<?>> kinds = RandomRecords.kinds(Command.class);
            ByteCorruptor damage = new ByteCorruptor(5);
            for (int i = 0; i < ROUNDS; i++) {
                Command command = (Command) samples.make(kinds.get(i % kinds.size()));
                byte[] bytes = damage.done(ServiceCallCodec.write(new ServiceCall.ExecuteCommand(1, command))
                        .toByteArray());
                try {
                    ServiceCall read = ServiceCallCodec.read(Proto.Call.parseFrom(bytes));
                    assertThat(ServiceCallCodec.read(through(ServiceCallCodec.write(read))))
                            .isEqualTo(read);
                } catch (InvalidProtocolBufferException e) {
                    // Protobuf itself has rejected the bytes.
                } catch (IllegalArgumentException e) {
                    assertThat(e).hasMessageMatching("(?s)[A-Z].*\\..*");
                }
            }
        }

        @Test
        void damagedMessagesAreReadOrRefused() {
            List<Class<?>> kinds = RandomRecords.kinds(ServiceMessage.class);
            ByteCorruptor damage = new ByteCorruptor(6);
            for (int i = 0; i < ROUNDS; i++) {
                ServiceMessage message = (ServiceMessage) samples.make(kinds.get(i % kinds.size()));
                byte[] bytes = damage.done(ServiceMessageCodec.write(message).toByteArray());
                try {
                    ServiceMessage read = ServiceMessageCodec.read(Proto.Word.parseFrom(bytes));
                    assertThat(read == null || read.toString().length() > 0).isTrue();
                } catch (InvalidProtocolBufferException e) {
                    // Protobuf itself has rejected the bytes.
                } catch (IllegalArgumentException e) {
                    assertThat(e).hasMessageMatching("(?s)[A-Z].*\\..*");
                }
            }
        }

        @Test
        void lockNamesFromTheServerAreValidatedToo() {
            Proto.Word message = Proto.Word.newBuilder()
                    .setListed(Proto.Listed.newBuilder().setId(1).addNames(" a"))
                    .build();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ServiceMessageCodec.read(message))
                    .withMessageStartingWith("A lock name must not begin or end with white space.");
        }
    }
}

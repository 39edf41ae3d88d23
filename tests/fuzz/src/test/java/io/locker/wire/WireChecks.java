package io.locker.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.locker.fuzz.RefusalChecks;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.wire.proto.Proto;
import java.util.Objects;
import java.util.function.Function;

/** What has to hold of any message: it is refused in a sentence, or comes through a second time as it is. */
final class WireChecks {
    private WireChecks() {}

    static void call(Proto.Call call, Function<ServiceCall, Proto.Call> writer) {
        ServiceCall read;
        try {
            read = ServiceCallCodec.read(call);
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
            return;
        }
        RefusalChecks.checkSame(read, ServiceCallCodec.read(through(writer.apply(read))));
    }

    static void word(Proto.Word word, Function<ServiceMessage, Proto.Word> writer) {
        ServiceMessage read;
        try {
            read = ServiceMessageCodec.read(word);
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
            return;
        }
        if (read == null) {
            return;
        }
        ServiceMessage again = ServiceMessageCodec.read(through(writer.apply(read)));
        if (read instanceof ServiceMessage.Failed failed && again instanceof ServiceMessage.Failed other) {
            RefusalChecks.checkSame(failed.id(), other.id());
            RefusalChecks.checkSame(failed.why().toString(), other.why().toString());
        } else {
            RefusalChecks.checkSame(read, Objects.requireNonNullElse(again, "nothing"));
        }
    }

    private static Proto.Call through(Proto.Call call) {
        try {
            return Proto.Call.parseFrom(call.toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static Proto.Word through(Proto.Word word) {
        try {
            return Proto.Word.parseFrom(word.toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}

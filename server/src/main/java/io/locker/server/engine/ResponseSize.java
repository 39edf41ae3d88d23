package io.locker.server.engine;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.Reply;

/** Estimates the bytes of the responses to reads, which can be far larger than their calls. */
final class ResponseSize {
    /** A claim's status without its texts, which is mostly the objects that the transport builds for it. */
    private static final int STATUS = 300;

    private static final int NAME = 4;

    private ResponseSize() {}

    static long of(ServiceMessage message) {
        return switch (message) {
            case ServiceMessage.LockInspected inspected -> inspected.document().length();
            case ServiceMessage.NamesListed listed ->
                listed.names().stream().mapToLong(ResponseSize::of).sum();
            case ServiceMessage.SessionResumed resumed ->
                resumed.standings().stream().mapToLong(ResponseSize::of).sum();
            case ServiceMessage.CommandExecuted _,
                    ServiceMessage.Failed _,
                    ServiceMessage.ReleaseAccepted _,
                    ServiceMessage.SessionEvent _ -> 0;
        };
    }

    private static long of(ServiceMessage.ClaimStatus status) {
        ServiceMessage.LockDetails lock = status.surroundings();
        LockAttachment value = lock == null ? null : lock.attached();
        return STATUS + of(status.lock()) + of(status.reply()) + (value == null ? 0 : of(value.text()));
    }

    private static long of(Reply reply) {
        return switch (reply) {
            case Reply.Granted granted -> {
                Claim claim = granted.grant().claim();
                yield of(claim.origin().holder())
                        + of(claim.origin().purpose())
                        + of(claim.origin().actor())
                        + of(claim.payload())
                        + claim.together().stream().mapToLong(ResponseSize::of).sum();
            }
            case Reply.Broken broken -> of(broken.by()) + of(broken.reason());
            case Reply.Settled settled -> of(settled.result());
            case Reply.Queued _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> 0;
        };
    }

    private static long of(LockName name) {
        return NAME + of(name.value());
    }

    /** Judges a text by a few of its characters, because the same long value can appear thousands of times. */
    private static long of(String text) {
        for (int i = 0; i < text.length(); i += 1 + text.length() / 8) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                return 3L * text.length();
            }
        }
        return text.length();
    }
}

package io.locker.server.http;

import io.locker.api.BackendUnavailableException;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DeadlockException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.server.http.request.Problem;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.RefusalMessages;
import io.locker.statemachine.Reply;
import io.locker.tableclient.ServiceMessageTranslator;
import java.util.List;
import java.util.Map;

/**
 * Maps failures and replies to HTTP problems.
 *
 * <p>A conflict over a lock has the status 409, because some proxies do not know 423.
 */
final class ProblemMapper {
    private static final System.Logger LOG = System.getLogger(ProblemMapper.class.getName());

    private ProblemMapper() {}

    /** Logs an unexpected failure. */
    static void report(Throwable fault) {
        LOG.log(System.Logger.Level.WARNING, "Internal error while handling a request.", fault);
    }

    /** Returns the problem for an exception from the engine. */
    static Problem of(LockException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case BackendUnavailableException _ -> Problem.unavailable(message);
            case OutcomeUnknownException _ -> Problem.of(503, "outcome-unknown", message, false);
            case LimitReachedException _ -> Problem.of(429, "limit-reached", message, true);
            case NotPermittedException _ -> Problem.of(403, "not-permitted", message, false);
            case DeadlockException _ -> Problem.of(409, "deadlock", message, false);
            case LockTimeoutException _, LockLostException _, CommittedDespiteLossException _ ->
                Problem.of(500, "fault", message, failure.retryIsSafe());
        };
    }

    /** Returns the problem for an unsuccessful reply. */
    static Problem of(LockName name, ClaimId claim, Reply reply) {
        return about(reply)
                .with("name", name.value())
                .with("session", claim.session())
                .with("claim", text(claim.number()));
    }

    private static Problem about(Reply reply) {
        return switch (reply) {
            case Reply.Refused refused -> refused(refused);
            case Reply.Broken broken ->
                Problem.of(
                                410,
                                "broken",
                                "The hold was broken by an administrator. by=\"" + broken.by() + "\" reason=\""
                                        + broken.reason() + "\"",
                                false)
                        .with("by", broken.by())
                        .with("reason", broken.reason())
                        .with("token", text(broken.token()));
            case Reply.Deadlock deadlock ->
                Problem.of(
                        409,
                        "deadlock",
                        "Waiting for the lock would cause a deadlock. steps="
                                + deadlock.cycle().size(),
                        false);
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Busy _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _ -> notHeld();
        };
    }

    /** Returns the problem for a claim that has ended. */
    static Problem notHeld() {
        return Problem.of(410, "not-held", "The claim has ended: it was released, or its session has ended.", false);
    }

    private static Problem refused(Reply.Refused refused) {
        String detail = RefusalMessages.of(refused);
        return switch (refused.reason()) {
            case SESSION_ENDED -> Problem.of(410, "session-ended", detail, false);
            case LIMIT_REACHED -> Problem.of(429, "limit-reached", detail, true);
            case TOO_LARGE -> Problem.of(400, "too-large", detail, false);
            case STALE -> Problem.of(409, "stale-request", detail, false);
            case OTHER_KIND -> Problem.of(409, "other-kind", detail, false);
            case NOT_YOURS -> Problem.of(403, "not-permitted", detail, false);
            case NOT_UPGRADABLE, NEEDS_LOG -> Problem.of(409, "not-possible", detail, false);
        };
    }

    /** Returns the problem for a lock that was not acquired in time. */
    static Problem busy(LockName name, LockInspected inspected) {
        int waiting = inspected.waiting();
        List<Map<String, Object>> holders =
                LockJson.holders(ServiceMessageTranslator.lock(name, inspected), inspected.now());
        Problem problem = Problem.of(
                        409,
                        "busy",
                        "The lock is held by others. name=\"" + name + "\" holders=" + holders.size() + " waiting="
                                + waiting,
                        true)
                .with("name", name.value())
                .with("holders", holders)
                .with("waiting", waiting);
        if (inspected.isTruncated()) {
            problem = problem.with("truncated", true);
        }
        if (!holders.isEmpty()) {
            problem = problem.with("holder", holders.getFirst().getOrDefault("holder", ""))
                    .with("token", holders.getFirst().getOrDefault("token", ""));
        }
        return problem;
    }

    static String text(long number) {
        return Long.toString(number);
    }
}

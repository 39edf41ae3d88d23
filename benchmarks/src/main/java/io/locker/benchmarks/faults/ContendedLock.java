package io.locker.benchmarks.faults;

import io.locker.benchmarks.faults.ClientHost.Command;
import io.locker.benchmarks.faults.ClientHostHandle.Answer;
import io.locker.benchmarks.faults.ClientHostHandle.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A lock with a holder in one process and a waiter in another, and the check that they exclude each other. */
final class ContendedLock {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

    private final String name = UUID.randomUUID().toString();
    private final Client holder;
    private final Client waiter;
    private final long token;
    private final CompletableFuture<Answer> grant;

    /** The holder is asked after the waiter's grant, so "true" proves an overlap without comparing clocks. */
    private final CompletableFuture<Answer> validAfterGrant;

    private volatile boolean released;

    ContendedLock(Client holder, Client waiter) throws IOException {
        this.holder = holder;
        this.waiter = waiter;
        Answer first = Answer.await(holder.call(Command.ACQUIRE, name), ClientHostHandle.SETUP_TIMEOUT);
        if (!first.ok()) {
            holder.send(Command.RELEASE, name);
        }
        token = Long.parseLong(first.orThrow());
        grant = waiter.call(Command.ACQUIRE, name);
        validAfterGrant = grant.thenCompose(answer -> answer.ok() && !released
                ? holder.call(Command.IS_VALID, name)
                : CompletableFuture.completedFuture(Answer.failed("not asked")));
    }

    /** Returns whether the waiter has not got the lock, and the holder's library does not call it lost. */
    boolean isStillHeld() {
        return !isGranted()
                && !Answer.await(holder.call(Command.IS_VALID, name), CHECK_TIMEOUT)
                        .text()
                        .equals("false");
    }

    private boolean isGranted() {
        return grant.isDone() && grant.join().ok();
    }

    void release() {
        released = true;
        holder.send(Command.RELEASE, name);
    }

    Answer awaitGrant(Duration timeout) {
        return Answer.await(grant, timeout);
    }

    /** Makes the waiter release the lock, now or when it gets it. */
    CompletableFuture<Answer> dismissWaiter() {
        return waiter.call(Command.RELEASE, name);
    }

    Optional<String> violation() {
        if (!isGranted()) {
            return Optional.empty();
        }
        if (Answer.await(validAfterGrant, CHECK_TIMEOUT).text().equals("true")) {
            return Optional.of("two valid holders");
        }
        return tokenViolation(token, Long.parseLong(grant.join().text()));
    }

    static Optional<String> tokenViolation(long token, long next) {
        return token != LibraryClient.NO_TOKEN && next <= token
                ? Optional.of("token " + next + " after " + token)
                : Optional.empty();
    }
}

package io.locker.linkage;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Hands a lock from one client to another at each address given. A thread that dies meanwhile fails the check. */
final class HandOverCheck {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Duration.ofMinutes(1));

    private HandOverCheck() {}

    public static void main(String[] addresses) {
        AtomicBoolean failed = new AtomicBoolean();
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failed.set(true);
            failure.printStackTrace();
        });
        for (String address : addresses) {
            String scheme = address.substring(0, address.indexOf(':') + 1);
            try {
                handOver(address);
                System.out.println("passed " + scheme);
            } catch (Exception | Error e) {
                failed.set(true);
                System.out.println("FAILED " + scheme);
                e.printStackTrace();
            }
        }
        System.exit(failed.get() ? 1 : 0);
    }

    private static void handOver(String address) throws Exception {
        String name = "matrix/" + UUID.randomUUID();
        try (Locker alice = Locker.open(address, PATIENT);
                Locker bob = Locker.open(address, PATIENT)) {
            Hold first = alice.lock(name).acquire();
            expect(bob.lock(name).tryAcquire().isEmpty(), "a held lock is busy");
            expect(bob.names(name, "", 1).contains(new LockName(name)), "a held lock is listed");
            CompletableFuture<Hold> turn = bob.lock(name).acquireAsync();
            while (alice.lock(name).inspect().waiters().isEmpty()) {
                expect(!turn.isDone(), "the second client waits");
            }
            expect(first.release() == Release.RELEASED, "the lock is released");
            try (Hold second = turn.get(1, TimeUnit.MINUTES)) {
                expect(second.token().compareTo(first.token()) > 0, "the token rises");
            }
        }
    }

    private static void expect(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError("Expected: " + what);
        }
    }
}

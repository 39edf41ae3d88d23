package io.locker.remote.shaded;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import java.time.Duration;

/** A program that takes a lock and prints the token. */
final class AcquireOnceProgram {
    private AcquireOnceProgram() {}

    public static void main(String[] arguments) throws InterruptedException {
        // A new JVM loads all of gRPC within its first request.
        Duration patience = Duration.ofSeconds(30);
        LockerOptions options = LockerOptions.defaults().withLease(patience).withRequestTimeout(patience);
        try (Locker locker = Locker.open(arguments[0], options);
                Hold hold = locker.lock("a").acquire()) {
            System.out.println("token " + hold.token());
        }
    }
}

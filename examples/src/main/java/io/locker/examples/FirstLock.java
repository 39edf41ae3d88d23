package io.locker.examples;

import io.locker.Locker;
import io.locker.api.Hold;

/** Takes a lock in this user's state directory. */
final class FirstLock {
    private FirstLock() {}

    public static void main(String[] args) throws InterruptedException {
        // region first-lock
        try (Locker locker = Locker.open("file:");
                Hold hold = locker.lock("orders/42").acquire()) { // waits for its turn
            System.out.println("I hold " + hold.name() + " with token " + hold.token());
        }
        // endregion
    }
}

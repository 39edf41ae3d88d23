package io.locker.testsupport.annotations;

import io.locker.api.Hold;
import java.util.List;

/** A bean whose methods a framework annotates. Each runs the given work under the locks {@code account/ID}. */
public interface Bank {

    /** A payment into an account. */
    record Payment(Account account) {}

    /** An account, whose lock is named after its id. */
    record Account(int id) {}

    /** Waits for the lock, and has neither a transaction nor a guard. */
    void reserve(int id, Runnable work);

    /** Has a guarded transaction, and a wait time of zero. */
    void pay(int id, Runnable work);

    /** Has a guard, and begins no transaction. It may join that of its caller. */
    void payInCallersTransaction(int id, Runnable work);

    /** Waits for both locks, and has a guarded transaction. */
    void transfer(int from, int to, Runnable work);

    /** Has a lock for each id, a guarded transaction, and a wait time of zero. */
    void payAll(List<Integer> ids, Runnable work);

    /** Has the lock {@code ledger} and one for each payment's account, all shared, and is skipped if one is busy. */
    void audit(List<Payment> payments, Runnable work);

    /** Has an argument in the name of a single lock, whose type does not show that it is a list. */
    void reserveList(Object ids, Runnable work);

    /** Returns the thread's hold of a lock, as the framework's bean {@code CurrentHolds} does. */
    Hold holdOf(String name);

    /** Has a transaction, and no lock. */
    void inTransaction(Runnable work);
}

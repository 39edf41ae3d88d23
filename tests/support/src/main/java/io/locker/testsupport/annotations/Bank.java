package io.locker.testsupport.annotations;

/** A bean whose methods a framework annotates. Each runs the given work under the locks {@code account/ID}. */
public interface Bank {

    /** Waits for the lock, and has neither a transaction nor a guard. */
    void reserve(int id, Runnable work);

    /** Has a guarded transaction, and a wait time of zero. */
    void pay(int id, Runnable work);

    /** Has a guard, and begins no transaction. It may join that of its caller. */
    void payInCallersTransaction(int id, Runnable work);

    /** Has a transaction, and no lock. */
    void inTransaction(Runnable work);
}

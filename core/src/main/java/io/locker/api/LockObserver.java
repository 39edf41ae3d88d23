package io.locker.api;

/**
 * Observes the claims of one client, for metrics and tracing. It sees locks, semaphores, tickets and elections, but not
 * the holds that merge points take. The name of a lock may contain a customer's key, so an observer sees it only if it
 * overrides {@link #claimed(ObservedClaim)}.
 *
 * <p>Pass an observer to {@code Locker.addObserver}, or make it a bean in Spring Boot. The starter adds observers when
 * all singletons exist, so they miss locks that a bean takes during its initialization.
 */
@FunctionalInterface
public interface LockObserver {

    /**
     * Called when the program requests a lock. Runs on the requesting thread, so that it can read the current trace
     * context, and must not block. If it throws, the client logs the exception and continues with the claim.
     *
     * @param nameTemplate the {@linkplain AcquireOptions#nameTemplate(String) template of the name}; empty if none is
     *     set
     * @param mode the requested mode
     * @return the observer for the remaining events of this claim
     */
    ClaimObserver claimed(String nameTemplate, LockMode mode);

    /**
     * Called when the program requests a lock, by the same rules as {@link #claimed(String, LockMode)}. The client
     * calls only this method, which by default calls the other one.
     *
     * @param claim the claim
     * @return the observer for the remaining events of this claim
     */
    default ClaimObserver claimed(ObservedClaim claim) {
        return claimed(claim.nameTemplate(), claim.mode());
    }

    /**
     * Called once for each candidate of the client's elections, including those that joined before this observer was
     * added. Runs on the thread that the client reserves for observers.
     *
     * @param election the name of the candidate's election
     * @return the observer of this candidate; by default, one that does nothing
     */
    default CandidateObserver joined(LockName election) {
        return status -> {};
    }

    /**
     * Called when a database's guard, while it checks a hold of this client, has ended the session of an earlier holder
     * that was frozen inside its transaction. Runs on the thread that the client reserves for observers.
     */
    default void frozenTransactionEnded() {}
}

package io.locker.testsupport.sim.store;

import io.locker.protocol.DecodedRecord;
import io.locker.protocol.StoreLockClient;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.Violation;
import java.util.Set;

/** Checks that a wake-up gives a client no hold that the store never granted, and ends none that the store has kept. */
final class CarriedRecordCheck {
    private static final long TOKENS_PER_REVISION = 1024;

    private CarriedRecordCheck() {}

    /** Delivers a wake-up, and compares the client's holds before and after it. */
    static void around(StoreLockClient client, SimStore store, Runnable wakeUp) {
        Set<ClaimId> before = client.held();
        long lastSeen = client.decoded().record().revision();
        wakeUp.run();
        Set<ClaimId> after = client.held();
        long revision = client.decoded().record().revision();
        if (!before.containsAll(after) && !store.hasWritten(revision)) {
            throw new Violation(
                    CheckedProperty.NOTHING_APPEARS,
                    "A client accepted a grant that the store never wrote. held=" + after + " revision=" + revision);
        }
        for (ClaimId id : before) {
            if (!after.contains(id) && isGrantedSince(lastSeen, id, client, store)) {
                throw new Violation(
                        CheckedProperty.NOTHING_VANISHES,
                        "A wake-up ended a hold that still exists in the store. claim=" + id);
            }
        }
    }

    /** A late copy of a request can bring a broken claim back, but with a later grant. */
    private static boolean isGrantedSince(long revision, ClaimId id, StoreLockClient client, SimStore store) {
        return !store.mayLoseWrites()
                && DecodedRecord.of(client.name(), store.kept(client.name()), Set.of(), StateMachineLimits.defaults())
                        .written()
                        .grant(id)
                        .filter(grant -> grant.token() / TOKENS_PER_REVISION <= revision)
                        .isPresent();
    }
}

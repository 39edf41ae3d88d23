package io.locker.driver;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Sends the submitted operations of many claims together. */
public final class ClaimBatch {
    private ClaimBatch() {}

    /**
     * Sends requests like {@link ClaimDriver#drive(BooleanSupplier, BooleanSupplier)}. If the claims belong to several
     * partitions of a log, this thread serves only one of them.
     */
    public static void drive(List<ClaimHandle> claims, BooleanSupplier satisfied, BooleanSupplier late) {
        Map<BackendAdapter, List<ClaimHandle>> byAdapter = new LinkedHashMap<>();
        for (ClaimHandle claim : claims) {
            byAdapter
                    .computeIfAbsent(claim.session().adapter(), absent -> new ArrayList<>())
                    .add(claim);
        }
        List<List<ClaimHandle>> groups = List.copyOf(byAdapter.values());
        groups.stream().skip(1).forEach(group -> group.getFirst().driver().driveLater());
        if (!groups.isEmpty()) {
            claims.getFirst().session().adapter().driveAll(groups.getFirst(), satisfied, late);
        }
    }
}

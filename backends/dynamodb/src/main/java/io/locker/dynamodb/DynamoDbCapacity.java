package io.locker.dynamodb;

import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * Checks the limits on the throughput of a table and of its indexes for {@code locker doctor}.
 *
 * <p>It does not check how much of the capacity is in use.
 */
final class DynamoDbCapacity {
    /** A client that polls for one lock and renews one session needs a few units a second of each kind. */
    private static final long MIN_UNITS = 10;

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final Set<String> ATTRIBUTES = Set.of("pk", "sk", "version", "content");
    private static final String NOT_EXAMINED = "; its use and the account's quotas were not examined.";

    private DynamoDbCapacity() {}

    static void examine(TableDescription table, Checkup checkup) {
        long units = Math.min(units(table, "Read"), units(table, "Write"));
        List<String> indexes = table.globalSecondaryIndexes().stream()
                .map(GlobalSecondaryIndexDescription::indexName)
                .toList();
        List<String> throttling = table.globalSecondaryIndexes().stream()
                .filter(index -> hasLockersItems(index) && units(index, "Write") < MIN_UNITS)
                .map(GlobalSecondaryIndexDescription::indexName)
                .toList();
        if (units < MIN_UNITS) {
            checkup.finding(
                    Check.CAPACITY,
                    "The table's capacity is so low that a few waiters can get heartbeats throttled. units=" + units,
                    Guarantee.PROGRESS,
                    "Use on-demand capacity without a low maximum, or provision more read and write units.");
        } else if (!throttling.isEmpty()) {
            checkup.finding(
                    Check.CAPACITY,
                    "An index has so little write capacity that it throttles the table's writes. indexes=" + throttling,
                    Guarantee.PROGRESS,
                    "Give the index more write units, or give Locker a table without indexes.");
        } else {
            checkup.sound(
                    Check.CAPACITY,
                    (units == UNLIMITED
                                    ? "The table has on-demand capacity without a maximum" + NOT_EXAMINED
                                    : "The table has capacity for a few clients" + NOT_EXAMINED + " units=" + units)
                            + (indexes.isEmpty() ? "" : " indexesThatDoNotThrottle=" + indexes));
        }
    }

    /** An index gets only the items that have all of its keys. */
    private static boolean hasLockersItems(GlobalSecondaryIndexDescription index) {
        return index.keySchema().stream().allMatch(key -> ATTRIBUTES.contains(key.attributeName()));
    }

    /**
     * Returns the units a second for {@code Read} or {@code Write}. On demand, the provisioned units are zero, and the
     * maximum is missing or -1 unless one is set.
     */
    private static long units(SdkPojo tableOrIndex, String access) {
        return Stream.of(
                        field(field(tableOrIndex, "ProvisionedThroughput"), access + "CapacityUnits"),
                        field(field(tableOrIndex, "OnDemandThroughput"), "Max" + access + "RequestUnits"))
                .mapToLong(value -> value instanceof Long units && units > 0 ? units : UNLIMITED)
                .min()
                .orElse(UNLIMITED);
    }

    /** Reads a field by name, because the application's version of the SDK may be older than the field. */
    private static @Nullable Object field(@Nullable Object owner, String name) {
        if (!(owner instanceof SdkPojo pojo)) {
            return null;
        }
        return pojo.sdkFields().stream()
                .filter(field -> name.equals(field.memberName()))
                .findFirst()
                .map(field -> (Object) field.getValueOrDefault(pojo))
                .orElse(null);
    }
}

package io.locker.dynamodb;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Question;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * A table that is suitable for locks.
 *
 * <p>Locker does not create the table. With a wrong region, account or name, it would create a second table, and each
 * lock could have two holders. The address needs the region for the same reason. Billing, encryption and back-ups are
 * also the operator's decisions.
 *
 * <p>If the table has a stream of the type {@code NEW_AND_OLD_IMAGES}, Locker calls {@code DescribeGlobalTable} to
 * check that it is not a global table of version 2017.11.29. On such a table, a lock could have a holder in each
 * region.
 */
record DynamoDbTable(TableDescription description) {
    /** Reads the settings of a table, and refuses one that is missing or unsuitable. */
    static DynamoDbTable describe(DynamoDbClient client, DynamoDbRequests requests, String table, Duration timeout) {
        try {
            TableDescription description = requests.run(
                            Kind.READ,
                            table,
                            timeout,
                            settings -> client.describeTable(
                                    describe -> describe.tableName(table).overrideConfiguration(settings)))
                    .table();
            if (description == null) {
                throw BackendUnavailableException.lasting(
                        "The server does not respond like DynamoDB; check the endpoint. table=" + table, null);
            }
            checkKeys(description);
            checkReplicas(description, () -> isLegacyGlobalTable(client, requests, table, timeout));
            return new DynamoDbTable(description);
        } catch (NotPermittedException e) {
            throw BackendUnavailableException.lasting(String.valueOf(e.getMessage()), e);
        } catch (BackendUnavailableException e) {
            if (e.getCause() instanceof ResourceNotFoundException) {
                throw BackendUnavailableException.lasting(
                        "The table does not exist; check the region and the account, or create the table with the"
                                + " partition key pk and the sort key sk, both strings. table=" + table,
                        e.getCause());
            }
            throw e;
        }
    }

    private static boolean isLegacyGlobalTable(
            DynamoDbClient client, DynamoDbRequests requests, String table, Duration timeout) {
        try {
            requests.run(
                    Kind.READ,
                    table,
                    timeout,
                    settings -> client.describeGlobalTable(
                            describe -> describe.globalTableName(table).overrideConfiguration(settings)));
            return true;
        } catch (BackendUnavailableException e) {
            // The table is not global, or the region does not offer that version.
            if (e.getCause() instanceof AwsServiceException response
                    && response.statusCode() == 400
                    && !response.isThrottlingException()) {
                return false;
            }
            throw e;
        }
    }

    private static void checkKeys(TableDescription table) {
        Set<String> strings = table.attributeDefinitions().stream()
                .filter(attribute -> "S".equals(attribute.attributeTypeAsString()))
                .map(attribute -> attribute.attributeName())
                .collect(Collectors.toSet());
        List<String> keys = table.keySchema().stream()
                .map(key -> key.keyTypeAsString() + ":" + key.attributeName())
                .sorted()
                .toList();
        if (!keys.equals(List.of("HASH:pk", "RANGE:sk")) || !strings.containsAll(Set.of("pk", "sk"))) {
            throw BackendUnavailableException.lasting(
                    "The table must have the partition key pk and the sort key sk, both strings. table="
                            + table.tableName() + " keys=" + keys,
                    null);
        }
    }

    private static void checkReplicas(TableDescription table, BooleanSupplier isLegacyGlobalTable) {
        // By name, because the application's version of the SDK may be older than this field.
        boolean strong = table.getValueForField("MultiRegionConsistency", String.class)
                .filter("STRONG"::equals)
                .isPresent();
        boolean global = table.globalTableVersion() != null || !table.replicas().isEmpty();
        // The description does not reveal a global table of version 2017.11.29, but such a table needs this stream.
        boolean mayBeLegacy = table.streamSpecification() != null
                && table.streamSpecification().streamViewType() == StreamViewType.NEW_AND_OLD_IMAGES;
        if (!strong && (global || (mayBeLegacy && isLegacyGlobalTable.getAsBoolean()))) {
            throw BackendUnavailableException.lasting(
                    "A global table checks conditions only within each region, so a lock could have a holder in each;"
                            + " use a table in one region, or multi-region strong consistency. table="
                            + table.tableName(),
                    null);
        }
    }

    /** Reports the table's settings to {@code locker doctor}. */
    void examine(Checkup checkup) {
        checkup.notChecked(Check.DURABILITY, "Amazon promises durable writes, which a client cannot observe.");
        checkup.leaveOpen(Question.MEMBER_LOSS, "DynamoDB does not show its servers.");
        checkup.leaveOpen(Question.SPACE, "Only CloudWatch shows how much of the table's capacity is in use.");
        checkup.sound(
                Check.REPLICATION,
                "The table is in one region or is strongly consistent. replicas="
                        + description.replicas().size());
        DynamoDbCapacity.examine(description, checkup);
    }
}

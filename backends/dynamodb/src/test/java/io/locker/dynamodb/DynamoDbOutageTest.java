package io.locker.dynamodb;

import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DynamoDbOutageTest extends OutageContract {
    @Override
    protected ServerLaunchConfig server() {
        return DynaliteLaunchConfig.PLAIN;
    }

    @Override
    protected int connectionLimit() {
        return DynamoDbRequests.MAX_REQUESTS + DynamoDbRequests.MAX_HEARTBEATS;
    }

    /** Only the first request shows that the server is frozen, and it takes the whole timeout. */
    @Override
    protected boolean passesFrozenAddressOnOpen() {
        return false;
    }

    @Override
    protected int callersDuringPause() {
        return 0;
    }
}

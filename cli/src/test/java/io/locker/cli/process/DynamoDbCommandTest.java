package io.locker.cli.process;

import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/** The command on dynalite, which stands in for DynamoDB. */
@Tag("slow")
final class DynamoDbCommandTest extends VersionedStoreCommandTest {
    private final String address = DynaliteLaunchConfig.address(
            TestServers.shared(DynaliteLaunchConfig.PLAIN).port(),
            DynaliteLaunchConfig.TABLE + "/" + UUID.randomUUID());

    @Override
    String at() {
        return address.replaceFirst(":[^:@]*@", ":" + secret() + "@");
    }

    @Override
    String secret() {
        return "hush-hush";
    }
}

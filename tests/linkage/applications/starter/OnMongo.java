package program;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.Map;

/** Locks in the application's MongoDB, whose driver is too old before Boot 3.4. */
final class OnMongo implements Standalone {
    @Override
    public void check() throws Exception {
        Expect.Call start = () -> SilentServer.expectOutage(
                Map.of("locker.use", "mongo", "locker.options.database", "shop"),
                (context, port) -> context.registerBean(
                        MongoClient.class, () -> MongoClients.create("mongodb://127.0.0.1:" + port)));
        if (Contexts.BEFORE_BOOT_34) {
            Exception refusal = Expect.failure(IllegalStateException.class, start);
            Expect.equal(true, refusal.getMessage().contains("driver 5.4 or later"));
        } else {
            start.run();
        }
    }
}

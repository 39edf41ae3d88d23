package program;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.Map;

/** Locks in the application's MongoDB. */
final class OnMongo implements Standalone {
    @Override
    public void check() throws Exception {
        SilentServer.expectOutage(
                Map.of("locker.use", "mongo", "locker.options.database", "shop"),
                (context, port) -> context.registerBean(
                        MongoClient.class, () -> MongoClients.create("mongodb://127.0.0.1:" + port)));
    }
}

package program;

import io.locker.api.BackendUnavailableException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.springframework.context.support.GenericApplicationContext;

/** A port that accepts connections and never answers. A start that gets as far as that has found all its classes. */
final class SilentServer {
    private SilentServer() {}

    interface Beans {
        void register(GenericApplicationContext context, int port);
    }

    static void expectOutage(Map<String, String> properties, Beans beans) throws Exception {
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(Map.of("locker.request-timeout", "200ms", "locker.startup-timeout", "1ms"));
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                GenericApplicationContext context = new GenericApplicationContext()) {
            beans.register(context, server.getLocalPort());
            Expect.failure(BackendUnavailableException.class, () -> Contexts.start(context, all));
        }
    }
}

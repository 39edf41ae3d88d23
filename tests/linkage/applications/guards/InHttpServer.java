package program;

import com.sun.net.httpserver.HttpServer;
import io.locker.guards.MemoryTokens;
import io.locker.guards.http.ExchangeGuard;
import java.net.InetSocketAddress;

/** The guard of the JDK's HTTP server. */
final class InHttpServer implements Standalone {
    @Override
    public void check() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1))
                .getFilters()
                .add(new ExchangeGuard(new MemoryTokens(), exchange -> "stock", Expect.PATIENCE));
        server.start();
        try {
            Main.checkServer(server.getAddress().getPort());
        } finally {
            server.stop(0);
        }
    }
}

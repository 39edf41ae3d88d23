package program;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.http.FencedHttp;
import java.io.IOException;

/** Checks the styles that its arguments name. */
public final class Main {
    static final Offer OLDER = new Offer("stock", new FencingToken(1024));
    static final Offer NEWER = new Offer("stock", new FencingToken(2048));

    private Main() {}

    public static void main(String[] styles) throws Exception {
        for (String name : styles) {
            ((Standalone) Class.forName("program." + name)
                            .getDeclaredConstructor()
                            .newInstance())
                    .check();
        }
    }

    /** Sends both tokens to a guarded server, which answers with 204. */
    static void checkServer(int port) throws IOException {
        Expect.equal("204", Http.post(port, "/", "", FencedHttp.HEADER, "" + NEWER.token()));
        Expect.equal("412", Http.post(port, "/", "", FencedHttp.HEADER, "" + OLDER.token()));
    }
}

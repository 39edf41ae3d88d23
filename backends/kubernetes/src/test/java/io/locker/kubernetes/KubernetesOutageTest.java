package io.locker.kubernetes;

import io.locker.spi.BackendUri;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class KubernetesOutageTest extends OutageContract {
    @Override
    protected ServerLaunchConfig server() {
        return KubernetesLaunchConfig.PLAIN;
    }

    @Override
    protected String address(TestServer server) {
        return new KubernetesTestStore(server).address();
    }

    /** Four for calls, two for heartbeats, and one watch. */
    @Override
    protected int connectionLimit() {
        return 7;
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        try {
            String token = Files.readString(
                    BackendUri.parse(server.url()).file("tokenFile").orElseThrow());
            String address = address(server).replaceFirst("&tokenFile=[^&]*", "");
            return Optional.of(new PasswordLogin(address, server.port(), token, "tokenFile"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // overridden only for the tag
    protected void clientsSurviveARestart() throws ExecutionException {
        super.clientsSurviveARestart();
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // overridden only for the tag
    protected void clientsRecoverFromAnEmptyRestart() throws ExecutionException {
        super.clientsRecoverFromAnEmptyRestart();
    }

    /** The server's certificate has fixed names; {@link RouteTest} covers several addresses. */
    @Override
    protected boolean acceptsAnyHostName() {
        return false;
    }

    @Override
    protected int callersDuringPause() {
        return 0;
    }
}

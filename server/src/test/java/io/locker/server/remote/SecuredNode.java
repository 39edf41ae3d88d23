package io.locker.server.remote;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.server.engine.ServerStatus;
import io.locker.server.tls.ClientAuth;
import io.locker.testkit.Await;
import io.locker.testsupport.outage.PasswordLogin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A node with TLS and access control, and a user who has all permissions for locks. */
public final class SecuredNode implements AutoCloseable {
    private final Path folder;
    private final NodeAddress address = TestCluster.freeAddress();
    private final TestCertificateAuthority authority;
    private final LockerServer server;
    private final String token = TestTokens.random();

    public SecuredNode(Path folder) {
        this.folder = folder;
        authority = new TestCertificateAuthority(folder, "root");
        authority.issue("node", "node");
        authority.write("rules", "allow ann acquire,break *\n");
        authority.write("token", token);
        authority.write("tokens", TestTokens.line(new Principal("ann"), token));
        SecurityConfig security = new SecurityConfig(
                Optional.of(new AccessFiles(folder.resolve("rules"), Optional.of(folder.resolve("tokens")))),
                Optional.of(authority.files("node", ClientAuth.WANT)),
                Optional.empty(),
                Optional.of(folder.resolve("audit.log")),
                TestNodes.exposure(false));
        server = TestNodes.start(TestNodes.alone(folder.resolve("data"), address), security);
        Await.until("the node serves", () -> server.status().serves());
    }

    public PasswordLogin login() {
        String grpc = address.grpc().toString();
        int port = Integer.parseInt(grpc.substring(grpc.lastIndexOf(':') + 1));
        return new PasswordLogin("lockers://" + grpc + "?ca=" + authority.ca(), port, token, "tokenFile");
    }

    String uri() {
        return "lockers://" + address.grpc() + "?ca=" + authority.ca() + "&tokenFile=" + folder.resolve("token");
    }

    /** Describes what remains in the table. */
    List<String> leftovers() {
        ServerStatus.Counts table = server.status().table();
        List<String> left = new ArrayList<>();
        if (table.locks() > 0) {
            left.add("locks " + table.locks());
        }
        if (table.sessions() > 0) {
            left.add("sessions " + table.sessions());
        }
        return left;
    }

    @Override
    public void close() {
        server.close();
    }
}

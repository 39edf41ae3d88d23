package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Examines an ensemble for {@code locker doctor}. It creates no znode.
 *
 * <p>It checks that each server opens a session, and is not read-only. It does not check {@code forceSync=no}, members
 * that the address does not name, or a quorum's groups and weights. It cannot read the version if the address uses TLS.
 */
final class ZooKeeperExaminer {
    private static final Pattern STATUS = Pattern.compile("(?s)Zookeeper version: (\\S+).*\nMode: (\\S+)");
    private static final int MAX_STATUS_BYTES = 4_096;

    private ZooKeeperExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.MEMBER_LOSS, Question.SPACE);
        checkup.notExamined(
                Question.SPACE,
                "The servers' disks and heaps, their limits on connections"
                        + " (maxClientCnxns, maxCnxns), and the size of requests (jute.maxbuffer) were not examined.");
        ZooKeeperAddress address = ZooKeeperAddress.of(request.uri(), PasswordSource.of(request));
        // ZooKeeper's client also takes its switch for TLS from the system properties.
        boolean usesTls = address.tls() != null || Boolean.getBoolean(ZKClientConfig.SECURE_CLIENT);
        CertificateExaminer.examine(request, usesTls, address.servers(), checkup);
        if (usesTls) {
            checkup.membersDown(SilentHosts.among(address.servers(), request.requestTimeout()));
        } else {
            address.servers().forEach(server -> examineServer(server, request.requestTimeout(), checkup));
        }
        ZnodeLayout layout = ZnodeLayout.of(address);
        try (ZooKeeperConnection connection =
                new ZooKeeperConnection(address, request.requestTimeout(), request.time())) {
            connection.start();
            List<OpResult> found = connection.read(List.of(Op.getData(layout.clock())), connection.deadline());
            checkup.sound(Check.CONNECTION, "A server accepts the login.");
            checkup.notChecked(
                    Check.DURABILITY,
                    "ZooKeeper syncs writes to disk unless forceSync=no, which a client cannot detect.");
            // A session at a server that is known to be down would only time out.
            if (checkup.answer(Question.MEMBER_LOSS).status() != Checkup.Status.FINDING) {
                new ZooKeeperVoters(address, request, checkup).examine(connection);
            }
            ZooKeeperQuotas.examine(connection, layout, checkup);
            if (found.getFirst() instanceof OpResult.ErrorResult) {
                checkup.reportNotSetUp();
                rehearseCreation(connection, layout, layout.clock());
                if (address.tls() == null) {
                    leaders(address, request.requestTimeout()).examine(checkup);
                }
                checkup.notChecked(Check.CLOCK, "The leader's clock cannot be read until Locker's znodes exist.");
            } else {
                checkup.clock(() -> leaderTime(connection, layout), Guarantee.LINEARIZABLE);
            }
        }
    }

    /** Throws if this user may not create the first missing znode of a path. The failing check undoes the creation. */
    private static void rehearseCreation(ZooKeeperConnection connection, ZnodeLayout layout, String path) {
        List<Op> trial = List.of(layout.createEmpty(path), Op.check(path, Integer.MAX_VALUE));
        ZooKeeperConnection.Reply result = connection.sendIdempotent(
                connection.deadline(), (client, reply) -> ZooKeeperConnection.multi(client, trial, reply::complete));
        if (result.code() == Code.NONODE) {
            rehearseCreation(connection, layout, ZnodeLayout.parent(path));
        }
    }

    /** An ensemble has no id, but only one leader. For the case that no lock can be tried. */
    private static SeparateServers<HostPort> leaders(ZooKeeperAddress address, Duration timeout) {
        return new SeparateServers<>(address.servers(), server -> {
            try {
                Matcher fields = STATUS.matcher(status(server, timeout));
                return fields.find() && fields.group(2).matches("leader|standalone")
                        ? Optional.of(identity(server))
                        : Optional.empty();
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** Sends {@code srvr}, the only four-letter command that ZooKeeper allows by default. */
    private static String status(HostPort server, Duration timeout) throws IOException {

        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        try (Socket socket = HostAddress.connect(server, millis)) {
            socket.setSoTimeout(millis);
            socket.getOutputStream().write("srvr".getBytes(US_ASCII));
            return new String(socket.getInputStream().readNBytes(MAX_STATUS_BYTES), US_ASCII);
        }
    }

    /** Returns a text that is the same for two names of one server. */
    private static String identity(HostPort server) {
        try {
            return InetAddress.getByName(server.host()).getHostAddress() + " " + server.port();
        } catch (IOException e) {
            return server.toString();
        }
    }

    private static void examineServer(HostPort server, Duration timeout, Checkup checkup) {
        String status;
        try {
            status = status(server, timeout);
        } catch (IOException e) {
            reportDown(server, e.toString(), checkup);
            return;
        }
        Matcher fields = STATUS.matcher(status);
        if (status.contains("not currently serving")) {
            reportDown(server, status.strip(), checkup);
        } else if (!fields.find()) {
            checkup.notChecked(
                    Check.VERSION, "The server did not return its status for the srvr command. server=" + server);
        } else if (fields.group(2).equals("read-only")) {
            reportDown(server, "It has lost the quorum, and is read-only.", checkup);
        } else {
            checkup.version("ZooKeeper", fields.group(1), "3.6");
            checkup.sound(Check.REPLICATION, "The server is running. server=" + server + " mode=" + fields.group(2));
        }
    }

    private static void reportDown(HostPort server, String detail, Checkup checkup) {
        checkup.finding(
                Check.REPLICATION,
                "A server in the address is not serving requests. server=" + server + " detail=" + detail,
                Guarantee.PROGRESS,
                "Start the server, or remove it from the address.");
    }

    /** Writes the clock znode, as every client does, and returns the time that the leader gave to that write. */
    private static Instant leaderTime(ZooKeeperConnection connection, ZnodeLayout layout) {
        List<Op> tick = List.of(Op.setData(layout.clock(), new byte[0], ZnodeLayout.ANY_VERSION));
        ZooKeeperConnection.Reply written = connection.sendIdempotent(
                connection.deadline(), (client, reply) -> ZooKeeperConnection.multi(client, tick, reply::complete));
        if (written.code() == Code.OK && written.results().getFirst() instanceof OpResult.SetDataResult result) {
            return Instant.ofEpochMilli(result.getStat().getMtime());
        }
        throw ZooKeeperErrors.refused(written.code(), connection.address());
    }
}

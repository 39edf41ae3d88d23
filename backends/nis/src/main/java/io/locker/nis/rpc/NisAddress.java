package io.locker.nis.rpc;

import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.HostRotation;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a NIS domain.
 *
 * @param rpcbind the server, with the port of its rpcbind
 * @param fixedPorts the programs whose ports the address gives, so that rpcbind is not needed
 * @param addresses the IP addresses of the server
 */
public record NisAddress(
        HostPort rpcbind, String domain, Map<RpcProgram, HostPort> fixedPorts, AddressRotation addresses) {
    private static final Pattern FORM = Pattern.compile("//([^/,]+)/([^/]{1,256})");
    private static final int RPCBIND_PORT = 111;

    /** Parses {@code nis://host[:port]/domain} with the parameters {@code ypservPort} and {@code yppasswddPort}. */
    public static NisAddress of(BackendUri uri) {
        Matcher form = FORM.matcher(uri.rest());
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "A NIS address must name one server and a domain, as in nis://host/domain. address=" + uri);
        }
        HostPort rpcbind =
                uri.hosts(form.group(1), RPCBIND_PORT, "nis://host/domain").getFirst();
        Map<RpcProgram, HostPort> fixed = new HashMap<>();
        for (RpcProgram program : List.of(YpConstants.YPSERV, YpConstants.YPPASSWDD)) {
            String parameter = program.name() + "Port";
            String port = uri.parameters().get(parameter);
            if (port != null) {
                fixed.put(
                        program,
                        rpcbind.at(port)
                                .orElseThrow(() -> new IllegalArgumentException(
                                        "A port must be between 1 and 65535. " + parameter + "=" + port)));
            }
        }
        return new NisAddress(
                rpcbind,
                BackendUri.decode(form.group(2)),
                Map.copyOf(fixed),
                new AddressRotation(List.of(rpcbind), System::nanoTime));
    }

    /** Connects to a program. It asks rpcbind each time, because a program that restarts takes another port. */
    public RpcConnection connect(RpcProgram program, Deadline deadline) throws IOException {
        long clockOffset = System.nanoTime() - deadline.time().nanos();
        HostRotation.Round<HostAddress, IOException> round = addresses.round(deadline.atNanos() + clockOffset);
        while (round.next()) {
            InetAddress ip = round.host().ip();
            try {
                RpcConnection connection = ip == null
                        ? connect(program, rpcbind.host(), deadline)
                        : connect(
                                program,
                                ip.getHostAddress(),
                                new Deadline(deadline.time(), round.deadline() - clockOffset));
                round.succeeded();
                return connection;
            } catch (IOException e) {
                round.failed(e, HostRotation.Failure.UNREACHABLE);
            }
        }
        throw round.error();
    }

    private RpcConnection connect(RpcProgram program, String host, Deadline deadline) throws IOException {
        HostPort fixed = fixedPorts.get(program);
        HostPort server = fixed != null
                ? new HostPort(host, fixed.port())
                : Rpcbind.locate(program, new HostPort(host, rpcbind.port()), deadline);
        return RpcConnection.open(program, server, deadline);
    }

    @Override
    public String toString() {
        return "nis://" + rpcbind + "/" + domain;
    }
}

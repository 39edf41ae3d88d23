package io.locker.etcd;

import io.locker.api.LockException;
import io.locker.etcd.proto.Member;
import io.locker.etcd.proto.MemberListRequest;
import io.locker.internal.hosts.SilentHosts;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the members of a cluster that are down. It contacts only the hosts of the address, because the URLs that
 * members advertise may belong to another network. The metrics of those hosts show which other members are connected.
 */
final class EtcdMembers {
    private static final Pattern RUNNING = Pattern.compile(
            "(?m)^etcd_(?:server_id\\{server_id|network_active_peers\\{.*Remote)=\"([0-9a-f]{1,16})\"} [1-9]");

    private final EtcdAddress address;
    private final OpenRequest request;
    private final Set<Long> running = new HashSet<>();

    EtcdMembers(EtcdAddress address, OpenRequest request) {
        this.address = address;
        this.request = request;
    }

    void examine(EtcdClient client, Checkup checkup) {
        List<String> down = silentHosts();
        if (!down.isEmpty()) {
            checkup.membersDown(down);
            return;
        }
        List<Member> members;
        try {
            members = client.callIdempotent(
                            EtcdMethods.MEMBERS, MemberListRequest.getDefaultInstance(), client.deadline())
                    .getMembersList();
        } catch (LockException e) {
            checkup.notChecked(Check.REPLICATION, "etcd did not list its members. detail=" + e.getMessage());
            return;
        }
        if (!members.isEmpty() && (unseen(members).isEmpty() || readPeers())) {
            checkup.majority(
                    (int) members.stream()
                            .filter(member -> !member.getLearner())
                            .count(),
                    unseen(members));
        } else {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Without /metrics, only the members in the address can be checked. others=" + unseen(members));
        }
    }

    /** Tries the ports first, because a client retries a closed one until its request times out. */
    private List<String> silentHosts() {
        List<String> closed = SilentHosts.among(
                address.endpoints().stream()
                        .flatMap(host -> HostPort.parse(host.getHost(), host.getPort()).stream())
                        .toList(),
                request.requestTimeout());
        return closed.isEmpty()
                ? address.endpoints().stream()
                        .filter(host -> !serves(host))
                        .map(URI::getAuthority)
                        .toList()
                : closed;
    }

    /** A member that is cut off from the majority still reports its status, but confirms no read. */
    private boolean serves(URI host) {
        EtcdAddress only = new EtcdAddress(List.of(host), address.prefix(), address.login(), address.tls());
        try (EtcdClient client = EtcdClient.connect(only, request.requestTimeout(), request.time())) {
            running.add(client.range(EtcdRequests.KeyRange.only(address.prefix() + "/"), client.deadline())
                    .getHeader()
                    .getMemberId());
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    /** Returns false if no host has the metrics of a member. */
    private boolean readPeers() {
        List<Long> ids = address.endpoints().stream()
                .flatMap(host -> RUNNING.matcher(EtcdQuota.metrics(host, address.tls(), request.requestTimeout()))
                        .results())
                .map(match -> Long.parseUnsignedLong(match.group(1), 16))
                .toList();
        running.addAll(ids);
        return !ids.isEmpty();
    }

    private List<String> unseen(List<Member> members) {
        return members.stream()
                .filter(member -> !running.contains(member.getId()))
                .map(member -> member.getName().isEmpty() ? Long.toHexString(member.getId()) : member.getName())
                .toList();
    }
}

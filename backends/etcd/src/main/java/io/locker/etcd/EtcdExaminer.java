package io.locker.etcd;

import io.locker.api.BackendUnavailableException;
import io.locker.etcd.proto.StatusRequest;
import io.locker.etcd.proto.StatusResponse;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.List;
import java.util.Optional;

/**
 * Examines etcd for {@code locker doctor}. It writes no key.
 *
 * <p>It examines alarms, free file descriptors, the limits on a request, and a growing history that was never
 * compacted. It does not check the disks, the clock, {@code --unsafe-no-fsync}, whether compaction is turned on, or the
 * lag of members that the address does not name. If the client port does not serve {@code /metrics}, it checks neither
 * the quota nor the members outside the address.
 *
 * <p>{@code --max-txn-ops} must be at least 128, and {@code --max-request-bytes} at least 1,200,000.
 */
final class EtcdExaminer {
    private EtcdExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.MEMBER_LOSS, Question.SPACE);
        checkup.notExamined(Question.SPACE, "The disks, and members outside the address, were not examined.");
        EtcdAddress address = EtcdAddress.of(request.uri(), PasswordSource.of(request));
        CertificateExaminer.examine(request, address.tls() != null, address.members(), checkup);
        try (EtcdClient client = EtcdClient.connect(address, request.requestTimeout(), request.time())) {
            checkup.sound(Check.CONNECTION, "A member accepts the login.");
            new EtcdMembers(address, request, client, checkup).examine();
            checkup.notChecked(
                    Check.DURABILITY,
                    "etcd syncs writes to disk unless it runs with --unsafe-no-fsync, which a client cannot detect.");
            examineStatus(client, checkup);
        }
        address.endpoints()
                .forEach(member -> EtcdQuota.examine(member, address.tls(), request.requestTimeout(), checkup));
    }

    /** Identifies each member by its cluster. It asks once and does not log in, which is costly for the server. */
    static SeparateServers<HostAddress> clusters(EtcdAddress address, OpenRequest request) {
        return SeparateServers.atEachAddress(address.members(), member -> {
            try (EtcdTransport transport = new EtcdTransport(address.tls(), request.requestTimeout(), request.time())) {
                long cluster = transport
                        .call(
                                new EtcdTransport.Target(member, ""),
                                EtcdMethods.RANGE,
                                EtcdRequests.range(EtcdRequests.KeyRange.only(address.prefix() + "/")),
                                request.time().nanos()
                                        + request.requestTimeout().toNanos())
                        .getHeader()
                        .getClusterId();
                // A proxy may leave the id out.
                return cluster == 0 ? Optional.empty() : Optional.of(Long.toHexString(cluster));
            } catch (EtcdException e) {
                return Optional.empty();
            }
        });
    }

    private static void examineStatus(EtcdClient client, Checkup checkup) {
        StatusResponse status;
        try {
            status = client.callIdempotent(EtcdMethods.STATUS, StatusRequest.getDefaultInstance(), client.deadline());
        } catch (BackendUnavailableException e) {
            List.of(Check.VERSION, Check.CAPACITY)
                    .forEach(check ->
                            checkup.notChecked(check, "etcd did not report its status. detail=" + e.getMessage()));
            return;
        }
        checkup.version("etcd", status.getVersion(), "3.4");
        if (status.getErrorsList().isEmpty()) {
            checkup.sound(Check.CAPACITY, "etcd has no active alarms.");
        } else {
            checkup.finding(
                    Check.CAPACITY,
                    "etcd has raised an alarm, and may refuse writes. alarms=" + status.getErrorsList(),
                    Guarantee.PROGRESS,
                    "For NOSPACE, run etcdctl compact, defrag and alarm disarm; then turn on compaction.");
        }
    }
}

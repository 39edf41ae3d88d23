package io.locker.etcd;

import io.locker.api.LockException;
import io.locker.etcd.proto.Member;
import io.locker.etcd.proto.MemberListRequest;
import io.locker.etcd.proto.TxnRequest;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.Voters;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the members of a cluster that can serve. It contacts only the hosts of the address, because the URLs that
 * members advertise may belong to another network. The metrics of those hosts show which other members are connected.
 */
final class EtcdMembers {
    private static final Pattern RUNNING = Pattern.compile(
            "(?m)^etcd_(?:server_id\\{server_id|network_active_peers\\{.*Remote)=\"([0-9a-f]{1,16})\"} [1-9]");

    /** The default of --max-txn-ops, on which clients rely. */
    private static final int TXN_OPERATIONS = 128;

    /** The size of the largest document, at three bytes for a character. */
    private static final int REQUEST_BYTES = 3 * EtcdBackend.MAX_DOCUMENT;

    private final EtcdAddress address;
    private final OpenRequest request;
    private final EtcdClient client;
    private final Checkup checkup;

    /** The members that have confirmed a read at a host of the address. */
    private final Set<Long> addressed = new HashSet<>();

    /** The members that appear in the metrics. */
    private final Set<Long> connected = new HashSet<>();

    EtcdMembers(EtcdAddress address, OpenRequest request, EtcdClient client, Checkup checkup) {
        this.address = address;
        this.request = request;
        this.client = client;
        this.checkup = checkup;
    }

    void examine() {
        List<String> down = new ArrayList<>();
        for (HostPort host : address.members()) {
            boolean answers = false;
            for (HostAddress member : HostAddress.lookUp(host)) {
                answers |= examineMember(member);
            }
            if (!answers) {
                down.add(host.toString());
            }
        }
        if (down.isEmpty()) {
            examineVoters();
        } else {
            checkup.membersDown(down);
        }
    }

    /**
     * Returns whether a member answers. One that lags, or is cut off from the majority, still reports its status, but
     * confirms no read. A learner answers, but serves no client.
     */
    private boolean examineMember(HostAddress member) {
        EtcdRequests.KeyRange key = EtcdRequests.KeyRange.only(address.prefix() + "/");
        try {
            addressed.add(client.callMember(member, EtcdMethods.RANGE, EtcdRequests.range(key))
                    .getHeader()
                    .getMemberId());
        } catch (EtcdException e) {
            return e.isFromLearner();
        }
        examineOperationLimit(member, key);
        examineSizeLimit(member);
        return true;
    }

    /** Each member has its own limit, which also applies to the branch of a transaction that does not run. */
    private void examineOperationLimit(HostAddress member, EtcdRequests.KeyRange key) {
        TxnRequest largest =
                EtcdRequests.txn(List.of(), List.of(), Collections.nCopies(TXN_OPERATIONS, EtcdRequests.get(key)));
        String fields = " server=" + member + " operations=" + TXN_OPERATIONS;
        try {
            client.callMember(member, EtcdMethods.TXN, largest);
        } catch (EtcdException e) {
            if (e.isOverOperationLimit()) {
                checkup.finding(
                        Check.CAPACITY,
                        "The member's --max-txn-ops is too low for the transactions of a contended lock." + fields,
                        Guarantee.PROGRESS,
                        "Set --max-txn-ops to at least " + TXN_OPERATIONS + " on every member.");
            } else {
                checkup.notChecked(
                        Check.CAPACITY, "The test of --max-txn-ops failed." + fields + " detail=" + e.getMessage());
            }
        }
    }

    /**
     * etcd checks the size only of a request that could write, so this one has a deletion in the branch that does not
     * run. A put there would count towards the quota, and could raise the alarm.
     */
    private void examineSizeLimit(HostAddress member) {
        String key = address.prefix() + "/" + "x".repeat(REQUEST_BYTES);
        TxnRequest largest = EtcdRequests.txn(List.of(), List.of(), List.of(EtcdRequests.delete(key)));
        String fields = " server=" + member + " bytes=" + REQUEST_BYTES;
        try {
            client.callMember(member, EtcdMethods.TXN, largest);
        } catch (EtcdException e) {
            if (e.isOverSizeLimit()) {
                checkup.finding(
                        Check.CAPACITY,
                        "The member's --max-request-bytes is too low for a lock with a long queue." + fields,
                        Guarantee.PROGRESS,
                        "Set --max-request-bytes to at least its default, 1572864, on every member.");
            } else {
                checkup.notChecked(
                        Check.CAPACITY,
                        "The test of --max-request-bytes failed." + fields + " detail=" + e.getMessage());
            }
        }
    }

    private void examineVoters() {
        List<Member> members;
        try {
            members = client.callIdempotent(
                            EtcdMethods.MEMBERS, MemberListRequest.getDefaultInstance(), client.deadline())
                    .getMembersList();
        } catch (LockException e) {
            checkup.notChecked(Check.REPLICATION, "etcd did not list its members. detail=" + e.getMessage());
            return;
        }
        List<Member> voters =
                members.stream().filter(member -> !member.getLearner()).toList();
        List<String> others = unseen(voters);
        if (voters.isEmpty() || (!others.isEmpty() && !readPeers())) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Without /metrics, only the members in the address can be checked. others=" + others);
            return;
        }
        new Voters(voters.size(), unseen(voters), List.of(), voters.size() - others.size()).examine(checkup);
        if (!others.isEmpty()) {
            checkup.notExamined(
                    Question.MEMBER_LOSS,
                    "The voters outside the address answered only their peers; their lag was not examined. others="
                            + others);
        }
    }

    /** Returns false if no host has the metrics of a member. */
    private boolean readPeers() {
        List<Long> ids = address.endpoints().stream()
                .flatMap(host -> RUNNING.matcher(EtcdQuota.metrics(host, address.tls(), request.requestTimeout()))
                        .results())
                .map(match -> Long.parseUnsignedLong(match.group(1), 16))
                .toList();
        connected.addAll(ids);
        return !ids.isEmpty();
    }

    private List<String> unseen(List<Member> members) {
        return members.stream()
                .filter(member -> !addressed.contains(member.getId()) && !connected.contains(member.getId()))
                .map(member -> member.getName().isEmpty() ? Long.toHexString(member.getId()) : member.getName())
                .toList();
    }
}

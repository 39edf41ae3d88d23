package io.locker.etcd;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import io.locker.etcd.proto.GrantRequest;
import io.locker.etcd.proto.LeaseRequest;
import io.locker.etcd.proto.LeaseResponse;
import io.locker.etcd.proto.LoginRequest;
import io.locker.etcd.proto.LoginResponse;
import io.locker.etcd.proto.MemberListRequest;
import io.locker.etcd.proto.MemberListResponse;
import io.locker.etcd.proto.RangeRequest;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.StatusRequest;
import io.locker.etcd.proto.StatusResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import io.locker.etcd.proto.WatchRequest;
import io.locker.etcd.proto.WatchResponse;
import java.util.Map;
import java.util.Objects;

/** The gRPC methods of etcd that Locker calls. */
final class EtcdMethods {
    static final MethodDescriptor<RangeRequest, RangeResponse> RANGE =
            unary("KV/Range", RangeRequest.getDefaultInstance(), RangeResponse.getDefaultInstance());

    static final MethodDescriptor<TxnRequest, TxnResponse> TXN =
            unary("KV/Txn", TxnRequest.getDefaultInstance(), TxnResponse.getDefaultInstance());

    static final MethodDescriptor<GrantRequest, LeaseResponse> GRANT =
            unary("Lease/LeaseGrant", GrantRequest.getDefaultInstance(), LeaseResponse.getDefaultInstance());

    /** A stream in etcd. With a single request, it is the same on the wire as a unary call. */
    static final MethodDescriptor<LeaseRequest, LeaseResponse> RENEW =
            unary("Lease/LeaseKeepAlive", LeaseRequest.getDefaultInstance(), LeaseResponse.getDefaultInstance());

    static final MethodDescriptor<LeaseRequest, LeaseResponse> REVOKE =
            unary("Lease/LeaseRevoke", LeaseRequest.getDefaultInstance(), LeaseResponse.getDefaultInstance());

    static final MethodDescriptor<LoginRequest, LoginResponse> LOGIN =
            unary("Auth/Authenticate", LoginRequest.getDefaultInstance(), LoginResponse.getDefaultInstance());

    static final MethodDescriptor<WatchRequest, WatchResponse> WATCH =
            unary("Watch/Watch", WatchRequest.getDefaultInstance(), WatchResponse.getDefaultInstance()).toBuilder()
                    .setType(MethodType.BIDI_STREAMING)
                    .build();

    static final MethodDescriptor<StatusRequest, StatusResponse> STATUS =
            unary("Maintenance/Status", StatusRequest.getDefaultInstance(), StatusResponse.getDefaultInstance());

    static final MethodDescriptor<MemberListRequest, MemberListResponse> MEMBERS = unary(
            "Cluster/MemberList", MemberListRequest.getDefaultInstance(), MemberListResponse.getDefaultInstance());

    private static final Map<MethodDescriptor<?, ?>, String> GATEWAY_PATHS = Map.of(
            RANGE, "/v3/kv/range",
            TXN, "/v3/kv/txn",
            GRANT, "/v3/lease/grant",
            RENEW, "/v3/lease/keepalive",
            REVOKE, "/v3/lease/revoke",
            LOGIN, "/v3/auth/authenticate",
            STATUS, "/v3/maintenance/status",
            MEMBERS, "/v3/cluster/member/list",
            WATCH, "/v3/watch");

    private EtcdMethods() {}

    /** Returns the path of a method in etcd's JSON gateway. */
    static String gatewayPath(MethodDescriptor<?, ?> method) {
        return Objects.requireNonNull(GATEWAY_PATHS.get(method));
    }

    private static <Q extends Message, R extends Message> MethodDescriptor<Q, R> unary(
            String name, Q request, R response) {
        return MethodDescriptor.newBuilder(ProtoUtils.marshaller(request), ProtoUtils.marshaller(response))
                .setFullMethodName("etcdserverpb." + name)
                .setType(MethodType.UNARY)
                .build();
    }
}

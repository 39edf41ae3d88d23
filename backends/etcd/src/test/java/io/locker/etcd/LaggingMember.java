package io.locker.etcd;

import com.google.protobuf.Message;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.locker.etcd.proto.Header;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.OperationResult;
import io.locker.etcd.proto.RangeResponse;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.TxnResponse;
import io.locker.etcd.proto.WatchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;
import java.util.stream.Stream;

/** Forwards calls to a real etcd. While it lags, it answers reads itself, as of a time when there were no keys. */
final class LaggingMember implements AutoCloseable {

    private static final RangeResponse NOTHING = RangeResponse.newBuilder()
            .setHeader(Header.newBuilder().setRevision(1))
            .build();

    private final EtcdTestStore real;
    private final Server server;
    volatile boolean lags;

    LaggingMember(EtcdTestStore real) throws IOException {
        this.real = real;
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(service("KV")
                        .addMethod(
                                EtcdMethods.RANGE, handler(range -> lags ? NOTHING : forward(EtcdMethods.RANGE, range)))
                        .addMethod(EtcdMethods.TXN, handler(this::txn))
                        .build())
                .addService(service("Lease")
                        .addMethod(EtcdMethods.GRANT, handler(grant -> forward(EtcdMethods.GRANT, grant)))
                        .addMethod(EtcdMethods.RENEW, handler(lease -> forward(EtcdMethods.RENEW, lease)))
                        .build())
                .addService(service("Watch")
                        .addMethod(
                                EtcdMethods.WATCH,
                                handler(watch -> WatchResponse.newBuilder()
                                        .setCreated(true)
                                        .build()))
                        .build())
                .build()
                .start();
    }

    private static ServerServiceDefinition.Builder service(String name) {
        return ServerServiceDefinition.builder("etcdserverpb." + name);
    }

    private <Q extends Message, R extends Message> R forward(MethodDescriptor<Q, R> method, Q request) {
        return real.call(method, request);
    }

    /** As in etcd, a transaction with a write in either branch goes through the log. */
    private TxnResponse txn(TxnRequest txn) {
        boolean onlyReads = Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .allMatch(Operation::hasRange);
        if (!lags || !onlyReads) {
            return forward(EtcdMethods.TXN, txn);
        }
        TxnResponse.Builder stale =
                TxnResponse.newBuilder().setHeader(NOTHING.getHeader()).setSucceeded(true);
        txn.getSuccessList()
                .forEach(read -> stale.addResults(OperationResult.newBuilder().setRange(NOTHING)));
        return stale.build();
    }

    private static <Q, R> ServerCallHandler<Q, R> handler(Function<Q, R> respond) {
        return (call, headers) -> {
            call.request(1);
            return new ServerCall.Listener<Q>() {
                @Override
                public void onMessage(Q request) {
                    call.sendHeaders(new Metadata());
                    call.sendMessage(respond.apply(request));
                    if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
                        call.close(Status.OK, new Metadata());
                    }
                }
            };
        };
    }

    String address() {
        return "etcd://127.0.0.1:" + server.getPort() + real.path();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}

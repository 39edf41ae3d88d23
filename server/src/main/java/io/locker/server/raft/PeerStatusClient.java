package io.locker.server.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersResponse;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequestProcessor;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import io.locker.server.log.LogException;
import io.locker.server.tls.ReloadingTls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Asks other nodes how they stand, on their ports for nodes. The question goes in a message that the engine has for its
 * own remote commands, which are off: a node of an earlier version answers that it refuses, or knows no such group.
 */
final class PeerStatusClient implements AutoCloseable {
    private static final int THREADS = 3;
    private static final int CONNECT_MILLIS = 1_000;
    private static final int MILLIS = 3_000;

    private final TlsNodeOptions options;
    private final AbstractClientService client = new AbstractClientService() {};

    private boolean closed;

    PeerStatusClient(Optional<ReloadingTls> tls) {
        options = new TlsNodeOptions(tls);
        options.setRpcProcessorThreadPoolSize(THREADS);
        options.setRpcConnectTimeoutMs(CONNECT_MILLIS);
    }

    /**
     * Asks a node.
     *
     * @return completes with what it said; empty if it did not understand; exceptionally if it did not answer
     */
    CompletableFuture<Optional<PeerDiscoveryResponse>> ask(String node, PeerDiscoveryResponse own) {
        CompletableFuture<Optional<PeerDiscoveryResponse>> answer = new CompletableFuture<>();
        if (!open()) {
            answer.completeExceptionally(new LogException("This node was closed.", null));
            return answer;
        }
        GetPeersRequest question =
                GetPeersRequest.newBuilder().setGroupId(own.text()).build();
        RpcResponseClosureAdapter<GetPeersResponse> done = new RpcResponseClosureAdapter<>() {
            @Override
            public void run(Status status) {
                if (status.isOk()) {
                    answer.complete(
                            getResponse().getPeersList().stream().findFirst().flatMap(PeerDiscoveryResponse::parse));
                } else if (status.getRaftError() == RaftError.ENOENT || status.getRaftError() == RaftError.EACCES) {
                    answer.complete(Optional.empty());
                } else {
                    answer.completeExceptionally(
                            new LogException("The node did not respond. node=" + node + " why=" + status, null));
                }
            }
        };
        var unused = client.invokeWithDone(RaftReplicatedLog.peer(node).getEndpoint(), question, done, MILLIS);
        return answer.orTimeout(2 * MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Most nodes never ask anything, so threads begin with the first question. */
    private synchronized boolean open() {
        return !closed && client.init(options);
    }

    /** Asks nodes beside one another, and waits for all; who did not answer is missing in what is returned. */
    Map<String, Optional<PeerDiscoveryResponse>> askAll(List<String> nodes, PeerDiscoveryResponse own) {
        Map<String, CompletableFuture<Optional<PeerDiscoveryResponse>>> asked = new HashMap<>();
        nodes.forEach(node -> asked.put(node, ask(node, own)));
        Map<String, Optional<PeerDiscoveryResponse>> answers = new HashMap<>();
        asked.forEach((node, answer) -> answer.handle((said, why) -> why == null ? said : null)
                .thenAccept(said -> {
                    if (said != null) {
                        answers.put(node, said);
                    }
                })
                .join());
        return answers;
    }

    /** There is nothing more to ask for now: ends threads and connections until the next question. */
    synchronized void rest() {
        client.shutdown();
    }

    @Override
    public synchronized void close() {
        closed = true;
        client.shutdown();
    }

    /** Answers such questions; who asks says how he stands. */
    static final class PeerStatusResponder extends RpcRequestProcessor<GetPeersRequest> {
        private final UnaryOperator<PeerDiscoveryResponse> answer;

        PeerStatusResponder(UnaryOperator<PeerDiscoveryResponse> answer) {
            super(null, GetPeersResponse.getDefaultInstance());
            this.answer = answer;
        }

        @Override
        public Message processRequest(GetPeersRequest request, RpcRequestClosure done) {
            return PeerDiscoveryResponse.parse(request.getGroupId())
                    .<Message>map(asks -> GetPeersResponse.newBuilder()
                            .addPeers(answer.apply(asks).text())
                            .build())
                    .orElseGet(() -> RpcFactoryHelper.responseFactory()
                            .newResponse(defaultResp(), RaftError.EACCES, "This node does not support the request."));
        }

        @Override
        public String interest() {
            return GetPeersRequest.class.getName();
        }
    }
}

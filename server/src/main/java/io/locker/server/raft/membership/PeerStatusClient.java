package io.locker.server.raft.membership;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersResponse;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequestProcessor;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import io.locker.server.log.LogException;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.transport.PeerNodeOptions;
import io.locker.server.tls.ReloadingTls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Queries the status of other nodes on their peer ports. The request reuses a message type of SOFAJRaft's remote
 * commands, which are disabled.
 */
public final class PeerStatusClient implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PeerStatusClient.class.getName());
    private static final int THREADS = 3;
    private static final int CONNECT_MILLIS = 1_000;
    private static final int MILLIS = 3_000;
    private static final String REPORT = "locker-report 1";

    private final PeerNodeOptions options;
    private final AtomicBoolean warned = new AtomicBoolean();
    private final AbstractClientService client = new AbstractClientService() {};

    @GuardedBy("this")
    private boolean closed;

    /** Creates a client whose queries carry the given cluster id. The nodes of any cluster answer one without an id. */
    public PeerStatusClient(Optional<ReloadingTls> tls, Supplier<String> clusterId) {
        options = new PeerNodeOptions(tls);
        options.setClusterId(clusterId);
        options.setRpcProcessorThreadPoolSize(THREADS);
        options.setRpcConnectTimeoutMs(CONNECT_MILLIS);
    }

    /** Queries a node for its status. The future fails if the node does not respond, or refuses the request. */
    public CompletableFuture<PeerDiscoveryResponse> ask(String node, PeerDiscoveryResponse own) {
        return ask(node, own.text())
                .thenApply(lines -> Optional.of(lines)
                        .filter(all -> all.size() > 1)
                        .flatMap(all -> PeerDiscoveryResponse.parse(all.getFirst()))
                        .orElseThrow(() -> new LogException("The node did not report its status. node=" + node, null))
                        .withClusterId(lines.get(1)));
    }

    /** Queries a node for its report, which is empty if the node has none or refuses the request. */
    public CompletableFuture<Optional<String>> askForReport(String node) {
        return ask(node, REPORT).thenApply(lines -> lines.stream().findFirst().filter(report -> !report.isEmpty()));
    }

    private CompletableFuture<List<String>> ask(String node, String question) {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        if (!open()) {
            answer.completeExceptionally(new LogException("This node was closed.", null));
            return answer;
        }
        GetPeersRequest request =
                GetPeersRequest.newBuilder().setGroupId(question).build();
        RpcResponseClosureAdapter<GetPeersResponse> done = new RpcResponseClosureAdapter<>() {
            @Override
            public void run(Status status) {
                if (status.isOk()) {
                    answer.complete(getResponse().getPeersList());
                } else if (status.getRaftError() == RaftError.ENOENT || status.getRaftError() == RaftError.EACCES) {
                    answer.complete(List.of());
                } else {
                    answer.completeExceptionally(
                            new LogException("The node did not respond. node=" + node + " why=" + status, null));
                }
            }
        };
        var _ = client.invokeWithDone(PeerIds.parse(node).getEndpoint(), request, done, MILLIS);
        return answer.orTimeout(2 * MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Starts the client's threads at the first query, because most nodes never send one. */
    private synchronized boolean open() {
        return !closed && client.init(options);
    }

    /**
     * Queries nodes concurrently, and waits for all. A node that did not respond is absent from the result. So are all
     * nodes if they belong to different clusters, because a node without data cannot tell which is its own.
     */
    Map<String, PeerDiscoveryResponse> askAll(List<String> nodes, PeerDiscoveryResponse own) {
        Map<String, CompletableFuture<PeerDiscoveryResponse>> asked = new HashMap<>();
        nodes.forEach(node -> asked.put(node, ask(node, own)));
        Map<String, PeerDiscoveryResponse> answers = new HashMap<>();
        asked.forEach((node, answer) -> answer.handle((said, why) -> why == null ? said : null)
                .thenAccept(said -> {
                    if (said != null) {
                        answers.put(node, said);
                    }
                })
                .join());
        List<String> ids = ClusterIdDecision.idsOf(List.copyOf(answers.values()));
        if (ids.size() > 1) {
            if (warned.compareAndSet(false, true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "One of the other nodes belongs to another cluster, so this node "
                                + "ignores them; check where their names lead. nodes=" + nodes + " clusterIds=" + ids);
            }
            disconnect(); // the next query looks the names up again
            return Map.of();
        }
        return answers;
    }

    /** Stops the threads and closes the connections until the next query. */
    public synchronized void disconnect() {
        client.shutdown();
    }

    @Override
    public synchronized void close() {
        closed = true;
        client.shutdown();
    }

    /** Responds to status queries, each of which carries the sender's own status, and to requests for a report. */
    public static final class PeerStatusResponder extends RpcRequestProcessor<GetPeersRequest> {
        private final UnaryOperator<PeerDiscoveryResponse> answer;
        private volatile Supplier<String> report = () -> "";

        public PeerStatusResponder(UnaryOperator<PeerDiscoveryResponse> answer) {
            super(null, GetPeersResponse.getDefaultInstance());
            this.answer = answer;
        }

        public void reportWith(Supplier<String> source) {
            report = source;
        }

        @Override
        public Message processRequest(GetPeersRequest request, RpcRequestClosure done) {
            if (request.getGroupId().equals(REPORT)) {
                return GetPeersResponse.newBuilder().addPeers(report.get()).build();
            }
            return PeerDiscoveryResponse.parse(request.getGroupId())
                    .map(answer)
                    .<Message>map(own -> GetPeersResponse.newBuilder()
                            .addPeers(own.text())
                            .addPeers(own.clusterId())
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

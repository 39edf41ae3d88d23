package io.locker.server.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A filter in front of one of SOFAJRaft's request processors. It sees every node that calls this one as a member by
 * name, with any member number and in any group. A refused caller gets SOFAJRaft's response for an unknown member.
 */
final class PeerCallFilter<T> implements RpcProcessor<T> {
    private final RpcProcessor<T> engine;
    private final PeerId self;
    private final Predicate<String> admits;
    private final Consumer<Object> accepted;

    /** Creates a filter; {@code admits} decides from the caller's name whether SOFAJRaft gets the request. */
    PeerCallFilter(RpcProcessor<T> engine, PeerId self, Predicate<String> admits, Consumer<Object> accepted) {
        this.engine = engine;
        this.self = self;
        this.admits = admits;
        this.accepted = accepted;
    }

    @Override
    public void handleRequest(RpcContext context, T request) {
        if (passes(request)) {
            accepted.accept(request);
            engine.handleRequest(context, request);
        } else {
            context.sendResponse(RpcFactoryHelper.responseFactory()
                    .newResponse(
                            ErrorResponse.getDefaultInstance(),
                            RaftError.ENOENT,
                            "The node is starting, or belongs to another cluster."));
        }
    }

    private boolean passes(T request) {
        if (request instanceof AppendEntriesRequest call) {
            return passes(call.getServerId(), call.getPeerId());
        } else if (request instanceof RequestVoteRequest call) {
            return passes(call.getServerId(), call.getPeerId());
        } else if (request instanceof InstallSnapshotRequest call) {
            return passes(call.getServerId(), call.getPeerId());
        } else if (request instanceof TimeoutNowRequest call) {
            return passes(call.getServerId(), call.getPeerId());
        }
        return true;
    }

    /** SOFAJRaft itself refuses requests that are malformed or addressed to another node. */
    private boolean passes(String from, String to) {
        PeerId caller = new PeerId();
        PeerId called = new PeerId();
        return !caller.parse(from)
                || !called.parse(to)
                || !called.getEndpoint().equals(self.getEndpoint())
                || admits.test(caller.getEndpoint().toString());
    }

    @Override
    public String interest() {
        return engine.interest();
    }

    @Override
    public @Nullable Executor executor() {
        return engine.executor();
    }

    @Override
    public @Nullable ExecutorSelector executorSelector() {
        return engine.executorSelector();
    }
}

package io.locker.server.raft.transport;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A filter in front of one of SOFAJRaft's request processors. It sees every node that calls this one as a member by
 * name, with any member number and in any group.
 */
public final class PeerCallFilter<T> implements RpcProcessor<T> {
    private final RpcProcessor<T> engine;
    private final PeerId self;
    private final Checks checks;
    private final Consumer<Object> accepted;

    /**
     * The checks that a request must pass.
     *
     * @param admits decides from the name of a node that calls this one as a member
     * @param cluster decides from the caller's cluster, given the call and its remote address
     */
    public record Checks(Predicate<String> admits, BiFunction<PeerCall, Supplier<String>, Verdict> cluster) {}

    PeerCallFilter(RpcProcessor<T> engine, PeerId self, Checks checks, Consumer<Object> accepted) {
        this.engine = engine;
        this.self = self;
        this.checks = checks;
        this.accepted = accepted;
    }

    @Override
    public void handleRequest(RpcContext context, T request) {
        PeerCall call = PeerCall.of(request);
        boolean admitted = !call.isAddressedTo(self) || checks.admits().test(call.caller());
        Verdict verdict = checks.cluster().apply(call, context::getRemoteAddress);
        if (verdict == Verdict.FOREIGN) {
            refuse(context, RaftError.EPERM, "The node belongs to another cluster.");
            // The caller looks the name up again only for a new connection.
            context.getConnection().close();
        } else if (admitted && verdict == Verdict.ADMITTED) {
            accepted.accept(request);
            engine.handleRequest(context, request);
        } else {
            refuse(context, RaftError.ENOENT, "The node is starting, or belongs to another cluster.");
        }
    }

    private static void refuse(RpcContext context, RaftError error, String why) {
        context.sendResponse(
                RpcFactoryHelper.responseFactory().newResponse(ErrorResponse.getDefaultInstance(), error, why));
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

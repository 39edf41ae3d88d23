package io.locker.server.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timer;
import io.locker.server.raft.transport.PeerNodeOptions;

/** SOFAJRaft's timers, with a {@link VoteTimer} for each node. Loaded by SOFAJRaft's service loader. */
@SPI(priority = 1)
public final class VoteTimerFactory extends DefaultRaftTimerFactory {

    /** Creates the factory. Called by SOFAJRaft. */
    public VoteTimerFactory() {}

    @Override
    public Timer getVoteTimer(boolean shared, String name) {
        return new VoteTimer(super.getVoteTimer(shared, name), () -> extraMillis(name));
    }

    /** SOFAJRaft identifies a timer's node only in the timer's name. */
    private static int extraMillis(String timerName) {
        for (Node node : NodeManager.getInstance().getAllNodes()) {
            if (timerName.endsWith(node.getNodeId().toString()) && node.getOptions() instanceof PeerNodeOptions own) {
                return own.electionTimeout().extraVoteMillis();
            }
        }
        return 0;
    }
}

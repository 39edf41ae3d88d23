package io.locker.server.log;

import io.locker.internal.concurrent.Throttle;
import io.locker.spi.TimeSource;

/** Logs the calls that one port refuses because they belong to another cluster, at most once in 30 seconds. */
public final class ForeignCallLog {
    private static final System.Logger LOG = System.getLogger(ForeignCallLog.class.getName());

    private final Throttle throttle = new Throttle();
    private final TimeSource time;

    /** Creates the log of one port, on a monotonic clock. */
    public ForeignCallLog(TimeSource time) {
        this.time = time;
    }

    /**
     * Records a refusal.
     *
     * @param own the id of this node's cluster
     * @param presented the id in the call, which may be any text
     * @param caller the caller's network address
     * @return the message for the caller
     */
    public String refused(String own, String presented, String caller) {
        String message = "The node refused a call that belongs to another cluster; check where the names of the nodes"
                + " lead. clusterId=" + own + " otherClusterId="
                + (presented.matches("[\\w-]{1,64}") ? presented : "?");
        if (throttle.tryAcquire(time.nanos())) {
            LOG.log(System.Logger.Level.WARNING, message + " caller=" + caller);
        }
        return message;
    }
}

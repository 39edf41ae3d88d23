package io.locker.server.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.locker.internal.concurrent.Throttle;
import io.locker.server.http.request.Route;
import io.locker.spi.TimeSource;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.concurrent.Future;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the limit on HTTP connections. A connection beyond the limit may send one request for liveness or metrics,
 * because a supervisor would otherwise restart a node that is only busy. Any other request is closed without a
 * response, also one for readiness, so that a load balancer sends new clients elsewhere. This class is thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close needs no handling here
final class ConnectionAdmission {
    /** The maximum number of connections beyond the limit. A further one replaces the oldest. */
    static final int RESERVE = 64;

    /** The file descriptors that are left for the reserve, the log, the other nodes and clients of gRPC. */
    private static final int SPARE_FILES = 4 * RESERVE;

    private static final Duration PROBE_WITHIN = Duration.ofSeconds(3);
    private static final Set<String> PROBES = Set.of(Route.ALIVE.path(), Route.HEALTH.path(), Route.METRICS.path());
    private static final System.Logger LOG = System.getLogger(ConnectionAdmission.class.getName());

    private final int limit;
    private final HttpMetrics metrics;
    private final TimeSource time;
    private final Executor logger;
    private final BlockingQueue<Channel> reserve = new LinkedBlockingQueue<>(RESERVE);
    private final Throttle throttle = new Throttle();

    /** Creates an instance that logs on the given executor, and lowers the limit if the process has too few files. */
    ConnectionAdmission(int limit, HttpMetrics metrics, TimeSource time, Executor logger) {
        long files = freeFiles();
        this.limit = (int) Math.min(limit, Math.max(files / 2, files - SPARE_FILES));
        this.metrics = metrics;
        this.time = time;
        this.logger = logger;
    }

    private static long freeFiles() {
        if (ModuleLayer.boot().findModule("jdk.management").isPresent()
                && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() > 0) {
            return unix.getMaxFileDescriptorCount() - unix.getOpenFileDescriptorCount();
        }
        return Long.MAX_VALUE;
    }

    /** Counts a new connection, or restricts it to a probe. Its pipeline must so far end with the decoders. */
    void admit(Channel channel) {
        if (metrics.connections().getAndUpdate(open -> Math.min(limit, open + 1)) < limit) {
            channel.closeFuture().addListener(closed -> metrics.connections().decrementAndGet());
            return;
        }
        while (!reserve.offer(channel)) {
            Channel oldest = reserve.poll();
            if (oldest != null) {
                oldest.close();
            }
        }
        ProbeFilter filter = new ProbeFilter();
        channel.pipeline().addLast(filter);
        Future<?> timer =
                channel.eventLoop().schedule(() -> channel.close(), PROBE_WITHIN.toNanos(), TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> {
            timer.cancel(false);
            reserve.remove(channel);
            if (!filter.probed) {
                reportRefusal();
            }
        });
    }

    private void reportRefusal() {
        long refused = metrics.refused();
        if (throttle.tryAcquire(time.nanos())) {
            logger.execute(() -> LOG.log(
                    System.Logger.Level.WARNING,
                    "The node is at its limit of HTTP connections, and refuses further ones; look for clients that"
                            + " leave connections open, or spread the clients over more nodes. limit=" + limit
                            + " refusedSinceStart=" + refused));
        }
    }

    /** Passes the first request on if it is a probe, and otherwise closes the connection. */
    private static final class ProbeFilter extends SimpleChannelInboundHandler<FullHttpRequest> {
        private boolean hasRead;
        private boolean probed;

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            if (hasRead) {
                return;
            }
            hasRead = true;
            probed = isProbe(request);
            if (probed) {
                HttpUtil.setKeepAlive(request, false);
                context.fireChannelRead(request.retain());
            } else {
                context.close();
            }
        }

        private static boolean isProbe(FullHttpRequest request) {
            return (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD))
                    && PROBES.contains(request.uri());
        }
    }
}

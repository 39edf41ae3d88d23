package io.locker.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Closes a connection whose client sends a request too slowly, or stays idle for too long. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close needs no handling here
final class RequestTimeoutHandler extends ChannelInboundHandlerAdapter {
    private final HttpLimits.Patience patience;
    private final Runnable whenSlow;
    private @Nullable ScheduledFuture<?> timer;
    private boolean arriving;
    private boolean busy;

    /** Creates a handler with no timeout running. It calls {@code whenSlow} if a partly received request times out. */
    RequestTimeoutHandler(HttpLimits.Patience patience, Runnable whenSlow) {
        this.patience = patience;
        this.whenSlow = whenSlow;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        expect(context);
        context.fireChannelActive();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancel();
        context.fireChannelInactive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!arriving && !busy) {
            arriving = true;
            cancel();
            timer = context.executor().schedule(whenSlow, patience.request().toMillis(), TimeUnit.MILLISECONDS);
        }
        context.fireChannelRead(message);
    }

    /** Called when a complete request has arrived and is being handled. */
    void arrived() {
        cancel();
        arriving = false;
        busy = true;
    }

    /** Called when all requests have been answered; starts waiting for the next one. */
    void expect(ChannelHandlerContext context) {
        cancel();
        arriving = false;
        busy = false;
        timer = context.executor().schedule(() -> end(context), patience.idle().toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void end(ChannelHandlerContext context) {
        context.close();
    }

    private void cancel() {
        ScheduledFuture<?> present = timer;
        if (present != null) {
            present.cancel(false);
            timer = null;
        }
    }
}

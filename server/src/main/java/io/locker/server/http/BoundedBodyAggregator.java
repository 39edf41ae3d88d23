package io.locker.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/** Aggregates a request with its body. An oversized request is passed on without its body, marked as failed. */
final class BoundedBodyAggregator extends HttpObjectAggregator {

    /** Marks a request whose body is too large. */
    static final class TooLargeException extends TooLongFrameException {
        private static final long serialVersionUID = 1L;

        TooLargeException() {
            super("The body is too large.");
        }
    }

    BoundedBodyAggregator(int most) {
        super(most);
    }

    /** Netty would refuse a client that expects 100 Continue with an empty response, which does not name the limit. */
    @Override
    protected @Nullable Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
        return isContentLengthInvalid(start, most) ? null : super.newContinueResponse(start, most, pipeline);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        HttpRequest head = (HttpRequest) oversized;
        FullHttpRequest failed =
                new DefaultFullHttpRequest(head.protocolVersion(), head.method(), head.uri(), Unpooled.EMPTY_BUFFER);
        failed.setDecoderResult(DecoderResult.failure(new TooLargeException()));
        context.fireChannelRead(failed);
    }
}

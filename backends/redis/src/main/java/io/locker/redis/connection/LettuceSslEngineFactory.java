package io.locker.redis.connection;

import io.lettuce.core.SslOptions;
import io.locker.spi.HostPort;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLEngine;

/** Creates engines from Lettuce's TLS settings. Loaded only if a program passes such settings. */
public final class LettuceSslEngineFactory implements SslEngineFactory {
    private final SslOptions options;

    public LettuceSslEngineFactory(SslOptions options) {
        this.options = options;
    }

    @Override
    public SSLEngine create(HostPort server) throws IOException, GeneralSecurityException {
        SSLEngine engine = options.createSslContextBuilder()
                .build()
                .newEngine(UnpooledByteBufAllocator.DEFAULT, server.host(), server.port());
        engine.setSSLParameters(options.createSSLParameters());
        return engine;
    }
}

package io.locker.remote;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates TLS handshake failures into clear messages. */
final class TlsErrors {
    private TlsErrors() {}

    /** Returns a message for the innermost cause that is specific enough; null if the failure is not about TLS. */
    static @Nullable String sentence(Throwable why) {
        String sentence = null;
        for (Throwable cause = why; cause != null; cause = cause.getCause()) {
            String inner = of(cause);
            sentence = inner == null ? sentence : inner;
        }
        return sentence;
    }

    private static @Nullable String of(Throwable cause) {
        if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
            return "The Locker server's certificate has expired or is not yet valid.";
        }
        if (cause instanceof CertPathBuilderException) {
            return "The Locker server's certificate is not trusted; name its authority with the parameter 'ca'.";
        }
        String said = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        if (said.contains("this port requires tls")) {
            return "The Locker server requires TLS; begin the address with lockers://.";
        }
        if (cause instanceof CertificateException
                && (said.contains("subject alternative") || said.contains("no name"))) {
            return "The Locker server's certificate is for another host.";
        }
        if (cause instanceof SSLException && said.contains("alert")) {
            return "The Locker server does not accept this client's certificate, or requires one.";
        }
        if (cause instanceof SSLException && said.contains("not an ssl/tls record")) {
            return "The Locker server does not use TLS at this address; begin the address with locker://.";
        }
        return cause instanceof SSLException ? "The TLS handshake with the Locker server failed." : null;
    }
}

package io.locker.server.tls;

/** Whether connecting clients must present a certificate. */
public enum ClientAuth {
    /** No certificate is requested. */
    NONE,
    /** A certificate is optional, and is verified if presented. */
    WANT,
    /** A certificate is required. */
    REQUIRE
}

package io.locker.testsupport.outage;

import io.locker.testsupport.server.FaultProxy;

/**
 * An address that reaches a server through a dedicated proxy.
 *
 * @param address the address for clients
 * @param proxy the proxy that their connections pass
 */
public record ProxiedAddress(String address, FaultProxy proxy) implements AutoCloseable {
    /**
     * Starts a proxy.
     *
     * @param direct an address that contains {@code 127.0.0.1:port}
     * @param port the server's port
     * @return the same address with the proxy's port
     */
    public static ProxiedAddress of(String direct, int port) {
        String server = "127.0.0.1:" + port;
        if (!direct.contains(server)) {
            throw new IllegalArgumentException(
                    "The address must name the server. address=" + direct + " server=" + server);
        }
        FaultProxy proxy = new FaultProxy(port);
        if (direct.startsWith("kafka:")) {
            proxy.advertiseAsKafkaBroker();
        }
        return new ProxiedAddress(direct.replace(server, "127.0.0.1:" + proxy.port()), proxy);
    }

    @Override
    public void close() {
        proxy.close();
    }
}

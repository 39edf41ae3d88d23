package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A Kafka node that is both a broker and a voting controller. Other nodes reach it through a {@link PeerNetwork}.
 *
 * @param ports where all nodes listen for other brokers, and as controllers
 * @param index which of them this is
 */
record KafkaNodeLaunchConfig(Ports ports, int index) implements ServerLaunchConfig {
    @Override
    public String name() {
        return KafkaLaunchConfig.PLAIN.name();
    }

    @Override
    public List<String> programs() {
        return KafkaLaunchConfig.PLAIN.programs();
    }

    @Override
    public Optional<Path> unpack() {
        return KafkaLaunchConfig.PLAIN.unpack();
    }

    @Override
    public List<String> version(Path program) {
        return KafkaLaunchConfig.PLAIN.version(program);
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String voters = IntStream.range(0, ports.nodes())
                .mapToObj(node ->
                        node + "@" + PeerNetwork.HOST + ":" + ports.elections().get(node))
                .collect(Collectors.joining(","));
        List<String> options = List.of(
                "controller.quorum.voters=" + voters,
                "listeners=" + listeners(instance, "127.0.0.1"),
                "advertised.listeners=" + listeners(instance, PeerNetwork.HOST),
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,PEER:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name=PEER");
        return new KafkaLaunchConfig(options, Optional.empty(), index).prepare(instance);
    }

    private String listeners(ServerInstance instance, String peerHost) {
        return String.join(
                ",",
                "PLAINTEXT://127.0.0.1:" + instance.port(),
                "PEER://" + peerHost + ":" + ports.peers().get(index),
                "CONTROLLER://" + peerHost + ":" + ports.elections().get(index));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return KafkaLaunchConfig.PLAIN.command(instance);
    }

    @Override
    public String url(int port) {
        return KafkaLaunchConfig.PLAIN.url(port);
    }

    /** Only the controller has to listen, because the broker cannot serve until a second node has started. */
    @Override
    public boolean isReady(int port) {
        return ServerLaunchConfig.super.isReady(ports.elections().get(index));
    }
}

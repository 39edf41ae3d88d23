package io.locker.testsupport.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulated machines on a switch, each a network namespace of this test. Their links can be cut, and their outgoing
 * packets dropped. Clients run on the switch. Needs root.
 */
public final class VirtualNetwork implements AutoCloseable {

    private final String id = "lk" + UUID.randomUUID().toString().substring(0, 6);
    private final int machines;

    private VirtualNetwork(int machines) {
        this.machines = machines;
    }

    /** Creates the network; aborts the test if that is not permitted. */
    public static VirtualNetwork of(int machines) {
        Programs.need("ip", "ip", "/usr/sbin/ip");
        VirtualNetwork network = new VirtualNetwork(machines);
        try {
            network.build();
        } catch (AssertionError e) {
            network.close();
            Programs.missing("netns", "this user may not create network namespaces (" + e.getMessage() + ")");
        }
        return network;
    }

    private void build() {
        ip("netns add " + hub());
        ip("-n " + hub() + " link set lo up");
        ip("-n " + hub() + " link add switch type bridge");
        ip("-n " + hub() + " addr add " + address(machines) + "/24 dev switch");
        ip("-n " + hub() + " link set switch up");
        for (int i = 0; i < machines; i++) {
            ip("netns add " + machine(i));
            ip("-n " + machine(i) + " link set lo up");
            ip("-n " + hub() + " link add cable" + i + " type veth peer name eth0 netns " + machine(i));
            ip("-n " + machine(i) + " addr add " + address(i) + "/24 dev eth0");
            ip("-n " + machine(i) + " link set eth0 up");
            ip("-n " + hub() + " link set cable" + i + " master switch up");
        }
    }

    private String hub() {
        return id + "-hub";
    }

    private String machine(int number) {
        return id + "-" + number;
    }

    public static String address(int machine) {
        return "10.77.0." + (1 + machine);
    }

    /** Returns the prefix that runs a command on a machine. */
    public List<String> on(int machine) {
        return List.of("ip", "netns", "exec", machine(machine));
    }

    /** Returns the prefix that runs a command on the switch. */
    public List<String> onSwitch() {
        return List.of("ip", "netns", "exec", hub());
    }

    public void pull(int machine) {
        ip("-n " + hub() + " link set cable" + machine + " down");
    }

    public void plug(int machine) {
        ip("-n " + hub() + " link set cable" + machine + " up");
    }

    /**
     * Drops a machine's outgoing packets, but not its incoming ones, by giving it wrong MAC addresses for all others.
     */
    public void mute(int machine) {
        others(machine)
                .forEach(other -> ip("-n " + machine(machine) + " neigh replace " + other
                        + " lladdr 02:00:00:00:00:01 dev eth0 nud permanent"));
    }

    public void unmute(int machine) {
        others(machine).forEach(other -> ip("-n " + machine(machine) + " neigh del " + other + " dev eth0"));
    }

    /** The other machines, and the switch. */
    private Stream<String> others(int machine) {
        return IntStream.rangeClosed(0, machines).filter(i -> i != machine).mapToObj(VirtualNetwork::address);
    }

    private static void ip(String args) {
        run(List.of(("ip " + args).split(" ", -1)));
    }

    private static void run(List<String> command) {
        TestProcess.Result result = TestProcess.command(command).run();
        assertThat(result.exitCode()).as(command + " " + result.output()).isZero();
    }

    @Override
    public void close() {
        for (int i = 0; i <= machines; i++) {
            String namespace = i < machines ? machine(i) : hub();
            try {
                ip("netns del " + namespace);
            } catch (AssertionError e) {
                // It was never created.
            }
        }
    }
}

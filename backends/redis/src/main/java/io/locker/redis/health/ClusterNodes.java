package io.locker.redis.health;

import io.locker.redis.resp.RedisReply;
import io.locker.spi.HostPort;
import java.util.List;
import java.util.stream.Stream;

/** A primary's reply to {@code CLUSTER NODES}. */
final class ClusterNodes {
    private static final int LINK_STATE = 7;
    private static final int FIRST_SLOT = 8;

    private final List<Node> nodes;

    private record Node(
            String id, String address, List<String> flags, String primaryId, boolean isDown, boolean hasSlots) {
        static Node of(String[] fields) {
            return new Node(
                    fields[0],
                    fields[1].replaceFirst("@.*", ""),
                    List.of(fields[2].split(",", -1)),
                    fields[3],
                    RedisMembers.isDown(fields[2]) || RedisMembers.isDown(fields[LINK_STATE]),
                    fields.length > FIRST_SLOT && fields[FIRST_SLOT].matches("[0-9-]+"));
        }
    }

    ClusterNodes(String reply) {
        nodes = reply.lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > LINK_STATE)
                .map(Node::of)
                .toList();
    }

    List<String> down() {
        return nodes.stream().filter(Node::isDown).map(Node::address).toList();
    }

    /** Returns the number of nodes that vote in a failover, which are the primaries with slots. */
    long voters() {
        return nodes.stream()
                .filter(node -> node.flags().contains("master") && node.hasSlots())
                .count();
    }

    boolean hasReplica() {
        return replicas().findAny().isPresent();
    }

    boolean hasPromotableReplica() {
        return promotable().findAny().isPresent();
    }

    /**
     * Returns the running replicas that may succeed the primary.
     *
     * @param slots the reply to {@code CLUSTER SLOTS}, which has the host names and ports that clients are sent to
     */
    List<HostPort> successors(RedisReply slots) {
        List<String> ids =
                promotable().filter(node -> !node.isDown()).map(Node::id).toList();
        return RedisMembers.elements(slots)
                .flatMap(RedisMembers::elements)
                .filter(node ->
                        node.isList() && node.list().size() > 2 && !node.at(0).isNothing())
                .filter(node -> ids.contains(node.at(2).text()))
                .flatMap(node -> RedisMembers.address(
                        node.at(0).text(), String.valueOf(node.at(1).said())))
                .toList();
    }

    private Stream<Node> promotable() {
        return replicas().filter(node -> !node.flags().contains("nofailover"));
    }

    private Stream<Node> replicas() {
        return nodes.stream()
                .filter(node -> node.flags().contains("myself"))
                .flatMap(primary ->
                        nodes.stream().filter(node -> node.primaryId().equals(primary.id())));
    }
}

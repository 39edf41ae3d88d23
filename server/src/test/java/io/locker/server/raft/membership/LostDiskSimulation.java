package io.locker.server.raft.membership;

import io.locker.server.raft.node.NodeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A seeded, single-threaded simulation of nodes that vote, keep a log, stop, and lose their disks, with delayed, lost
 * and duplicated messages. The production code decides the identity of an empty node. Committed entries must survive
 * unless all disks are lost.
 */
final class LostDiskSimulation {
    private static final int STEPS = 1_200;

    /** The bugs that can be planted. */
    enum Bug {
        /** An empty node immediately joins under its old name. */
        EMPTY_NODE_VOTES,
        /** A majority of empty nodes founds a log. */
        MAJORITY_FOUNDS,
        /** A new member has the number of the lost one. */
        SAME_NUMBER
    }

    /** A log entry. A membership change has the new members, and also the old ones during joint consensus. */
    record Entry(int term, int value, Set<String> members, Set<String> before) {}

    /** A message between members, named by their SOFAJRaft ids. The meaning of its fields depends on its kind. */
    private record Message(Kind kind, String from, String to, int term, List<Entry> log, int length) {}

    private enum Kind {
        ASK_VOTE,
        VOTE,
        APPEND,
        KEPT
    }

    /** The state that survives a crash. */
    private static final class Disk {
        private NodeIdentity identity;
        private int term;
        private String vote = "";
        private List<Entry> log = List.of();

        Disk(NodeIdentity identity) {
            this.identity = identity;
        }

        boolean promised() {
            return term > 0;
        }
    }

    /** A process. */
    private final class Node {
        private final BootstrapDecision first;
        private final Map<String, PeerDiscoveryResponse> round = new HashMap<>();
        private final Set<String> votes = new HashSet<>();
        private final Map<String, Integer> kept = new HashMap<>();
        private int asked;
        private boolean member;
        private boolean leads;

        Node(Disk disk) {
            first = new BootstrapDecision(disk.identity, names, true);
            member = disk.promised();
        }
    }

    private final Random random;
    private final @Nullable Bug bug;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Disk> disks = new TreeMap<>();
    private final Map<String, Node> running = new TreeMap<>();
    private final List<Message> network = new ArrayList<>();
    private final List<Entry> committed = new ArrayList<>();
    private int values;
    private int takenIn;
    private int commits;

    LostDiskSimulation(long seed, @Nullable Bug bug) {
        random = new Random(seed * 7_919 + 17);
        this.bug = bug;
        int count = random.nextInt(4) == 0 ? 5 : 3;
        for (int i = 0; i < count; i++) {
            names.add("n" + i + ":1");
        }
        names.forEach(name -> disks.put(name, new Disk(fresh(name))));
    }

    private Disk disk(String name) {
        return Objects.requireNonNull(disks.get(name));
    }

    private NodeIdentity fresh(String name) {
        return new NodeIdentity(name, 1 + random.nextInt(1_000_000), 0, Map.of());
    }

    /** Runs the simulation, and returns the violated invariant, if any. */
    Optional<String> run() {
        try {
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    int commits() {
        return commits;
    }

    int takenIn() {
        return takenIn;
    }

    private void step() {
        String name = names.get(random.nextInt(names.size()));
        Disk disk = disk(name);
        Node node = running.get(name);
        int what = random.nextInt(100);
        if (node == null) {
            if (what < 4) {
                lose(name);
            } else if (what < 40) {
                running.put(name, new Node(disk));
            }
        } else if (what < 2) {
            running.remove(name);
        } else if (!node.member) {
            ask(node, disk);
        } else if (what < 12) {
            elect(node, disk);
        } else if (what < 30 && node.leads) {
            append(disk, new Entry(disk.term, ++values, Set.of(), Set.of()));
        } else if (what < 60 && node.leads) {
            spread(disk);
        } else if (what < 70 && node.leads) {
            replace(disk);
        }
        for (int i = 0; i < 2 && !network.isEmpty(); i++) {
            Message next = network.get(random.nextInt(network.size()));
            if (random.nextInt(10) > 0) {
                network.remove(next); // otherwise the message is delivered again
            }
            deliver(next);
        }
    }

    private void lose(String name) {
        disks.put(name, new Disk(fresh(name)));
        if (disks.values().stream().noneMatch(Disk::promised)) {
            committed.clear(); // all disks are lost
        }
    }

    // The identity of an empty node.

    private void ask(Node node, Disk disk) {
        if (bug == Bug.EMPTY_NODE_VOTES) {
            Map<String, Integer> all = new TreeMap<>();
            names.forEach(each -> all.put(each, 1));
            begin(node, disk, disk.identity.founder(all));
            return;
        }
        List<String> others = node.first.others();
        if (node.asked < others.size()) {
            String other = others.get(node.asked);
            node.asked++;
            if (running.containsKey(other) && random.nextInt(8) > 0) {
                node.round.put(other, standing(other));
            }
            return;
        }
        if (bug == Bug.MAJORITY_FOUNDS && node.round.size() * 2 >= names.size() - 1) {
            others.forEach(other -> node.round.putIfAbsent(
                    other,
                    new PeerDiscoveryResponse(
                            new NodeIdentity(other, 1, 0, Map.of()), PeerDiscoveryResponse.Activity.EMPTY, "", names)));
        }
        Optional<BootstrapDecision.Role> role = node.first.evaluateRound(Map.copyOf(node.round));
        node.round.clear();
        node.asked = 0;
        role.ifPresent(decided -> begin(node, disk, decided.identity()));
    }

    private void begin(Node node, Disk disk, NodeIdentity identity) {
        boolean same = bug == Bug.SAME_NUMBER && identity.number() != 0;
        disk.identity = same ? identity.founder(Map.of()) : identity;
        node.member = true;
    }

    private PeerDiscoveryResponse standing(String name) {
        Disk disk = disk(name);
        Node node = Objects.requireNonNull(running.get(name));
        if (!node.member) {
            return new PeerDiscoveryResponse(disk.identity, PeerDiscoveryResponse.Activity.EMPTY, "", names);
        }
        PeerDiscoveryResponse.Activity part =
                node.leads ? PeerDiscoveryResponse.Activity.LEADS : PeerDiscoveryResponse.Activity.FOLLOWS;
        return new PeerDiscoveryResponse(
                disk.identity, part, "locker", List.copyOf(members(disk).members()));
    }

    // The log.

    private static String id(Disk disk) {
        return disk.identity.peer().toString();
    }

    /** Returns the voting members: those of the last membership entry, or else the founders. */
    private static Entry members(Disk disk) {
        for (int i = disk.log.size() - 1; i >= 0; i--) {
            if (!disk.log.get(i).members().isEmpty()) {
                return disk.log.get(i);
            }
        }
        return new Entry(0, 0, Set.copyOf(disk.identity.founders().keySet()), Set.of());
    }

    private static boolean isMajority(Entry members, Set<String> those) {
        return isMajority(members.members(), those)
                && (members.before().isEmpty() || isMajority(members.before(), those));
    }

    private static boolean isMajority(Set<String> members, Set<String> those) {
        return members.stream().filter(those::contains).count() * 2 > members.size();
    }

    private void elect(Node node, Disk disk) {
        Entry members = members(disk);
        if (node.leads || !members.members().contains(id(disk))) {
            return;
        }
        disk.term++;
        disk.vote = id(disk);
        node.votes.clear();
        node.votes.add(id(disk));
        send(Kind.ASK_VOTE, disk, 0);
    }

    private void spread(Disk disk) {
        send(Kind.APPEND, disk, 0);
    }

    private void send(Kind kind, Disk disk, int length) {
        Entry members = members(disk);
        Set<String> all = new HashSet<>(members.members());
        all.addAll(members.before());
        all.stream()
                .filter(other -> !other.equals(id(disk)))
                .sorted()
                .forEach(other -> network.add(new Message(kind, id(disk), other, disk.term, disk.log, length)));
    }

    private static void append(Disk disk, Entry entry) {
        List<Entry> log = new ArrayList<>(disk.log);
        log.add(entry);
        disk.log = List.copyOf(log);
    }

    /** Replaces a member by a node with the same name and another number, as {@link MembershipChanges} does. */
    private void replace(Disk disk) {
        Entry members = members(disk);
        if (!members.before().isEmpty()) {
            if (committed.contains(members)) {
                append(disk, new Entry(disk.term, ++values, members.members(), Set.of()));
            }
            return;
        }
        for (Map.Entry<String, Node> each : running.entrySet()) {
            String name = each.getKey();
            Disk other = disk(name);
            if (each.getValue().member
                    && other.identity.number() != 0
                    && !members.members().contains(id(other))) {
                Set<String> next = new HashSet<>(members.members());
                next.removeIf(member -> PeerDiscoveryResponse.name(member).equals(name));
                next.add(id(other));
                append(disk, new Entry(disk.term, ++values, next, members.members()));
                takenIn++;
                return;
            }
        }
    }

    private void deliver(Message message) {
        String name = PeerDiscoveryResponse.name(message.to());
        Disk disk = disk(name);
        Node node = running.get(name);
        if (node == null || !node.member || !id(disk).equals(message.to()) || message.term() < disk.term) {
            return;
        }
        if (message.term() > disk.term) {
            disk.term = message.term();
            disk.vote = "";
            node.leads = false;
            node.votes.clear();
        }
        switch (message.kind()) {
            case ASK_VOTE -> vote(disk, message);
            case VOTE -> voted(node, disk, message);
            case APPEND -> take(node, disk, message);
            case KEPT -> kept(node, disk, message);
        }
    }

    private void vote(Disk disk, Message message) {
        int last = lastTerm(disk.log);
        int theirs = lastTerm(message.log());
        boolean complete = theirs > last || (theirs == last && message.log().size() >= disk.log.size());
        if (complete && (disk.vote.isEmpty() || disk.vote.equals(message.from()))) {
            disk.vote = message.from();
            network.add(new Message(Kind.VOTE, id(disk), message.from(), disk.term, List.of(), 0));
        }
    }

    private static int lastTerm(List<Entry> log) {
        return log.isEmpty() ? 0 : log.get(log.size() - 1).term();
    }

    private void voted(Node node, Disk disk, Message message) {
        if (!node.leads && disk.vote.equals(id(disk)) && node.votes.contains(id(disk))) {
            node.votes.add(message.from());
            if (isMajority(members(disk), node.votes)) {
                node.leads = true;
                node.kept.clear();
                append(disk, new Entry(disk.term, ++values, Set.of(), Set.of()));
            }
        }
    }

    private void take(Node node, Disk disk, Message message) {
        node.votes.clear();
        int length = message.log().size();
        boolean has = disk.log.size() >= length && disk.log.subList(0, length).equals(message.log());
        if (!has) {
            disk.log = message.log();
        }
        network.add(new Message(Kind.KEPT, id(disk), message.from(), disk.term, List.of(), length));
    }

    private void kept(Node node, Disk disk, Message message) {
        if (!node.leads) {
            return;
        }
        node.kept.merge(message.from(), message.length(), Math::max);
        node.kept.put(id(disk), disk.log.size());
        for (int length = disk.log.size(); length > committed.size(); length--) {
            int least = length;
            Set<String> those = new HashSet<>();
            node.kept.forEach((member, count) -> {
                if (count >= least) {
                    those.add(member);
                }
            });
            if (disk.log.get(length - 1).term() == disk.term && isMajority(members(disk), those)) {
                commit(disk.log.subList(0, length));
                return;
            }
        }
    }

    private void commit(List<Entry> log) {
        if (!log.subList(0, committed.size()).equals(committed)) {
            throw new IllegalStateException("What a majority knew was forgotten. known=" + committed.size());
        }
        commits += log.size() - committed.size();
        committed.clear();
        committed.addAll(log);
    }
}

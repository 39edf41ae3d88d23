package io.locker.ui.web;

import io.locker.jobs.history.JobRun;
import io.locker.ui.model.Blocker;
import io.locker.ui.model.Claimant;
import io.locker.ui.model.ClientSummary;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.Cycle;
import io.locker.ui.model.Event;
import io.locker.ui.model.JobStatus;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.ObservedLock.Holder;
import io.locker.ui.model.ObservedLock.Waiter;
import io.locker.ui.model.Overview;
import io.locker.ui.model.PrefixGroup;
import io.locker.ui.model.Scan;
import io.locker.ui.model.ShardAssignment;
import io.locker.ui.model.Since;
import io.locker.ui.model.View;
import io.locker.ui.model.WaitGraph;
import io.locker.ui.model.WaiterHistory;
import io.locker.ui.text.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Formats the parts of a view for the page. Tokens are strings, because they may exceed 2^53.
 *
 * <p>The formats only gain fields, and the page treats new fields as optional. During an upgrade, a follower serves its
 * own files with the responses of a leader of another version.
 */
final class ViewJson {
    private static final int MAX_NAMES = 20;
    private static final int MAX_SHARDS = 200;

    private final View view;
    private final WaitGraph graph;

    ViewJson(View view) {
        this.view = view;
        graph = view.overview().graph();
    }

    /** The nodes are empty if there are none, or if they have not been read yet. */
    JsonObject status(Viewer viewer, boolean hasNodes, Optional<ClusterMonitor.Nodes> nodes) {
        boolean isChecking = view.state() == View.State.CHECKING;
        Scan scan = view.overview().scan();
        JsonObject progress = new JsonObject()
                .put("complete", scan.complete())
                .put("read", scan.read())
                .put("readUpTo", scan.readUpTo())
                .put("passMillis", scan.pass())
                .put("omitted", scan.omitted());
        JsonObject rights = new JsonObject()
                .put("user", viewer.user())
                .put("restricted", viewer.restriction().isPresent())
                .put("breaking", viewer.breaking());
        return new JsonObject()
                .put("address", view.address())
                .put("state", isChecking ? View.State.LIVE : view.state())
                .put("checking", isChecking || (hasNodes && nodes.isEmpty()))
                .put("error", error(nodes))
                .put("ageMillis", view.age())
                .put("scan", progress)
                .put("counts", counts(view.overview()))
                .put("hasNodes", hasNodes)
                .put("nodes", nodes.filter(read -> read.error() == null).map(ViewJson::health))
                .put("hasQueues", view.hasQueues())
                .put("viewer", rights);
    }

    /** A node without a leader refuses a read only as "not the leader", so the nodes must supply the reason. */
    private Optional<String> error(Optional<ClusterMonitor.Nodes> nodes) {
        return view.error()
                .map(error -> nodes.flatMap(ClusterMonitor.Nodes::outage).orElse(error));
    }

    private static JsonObject health(ClusterMonitor.Nodes nodes) {
        return new JsonObject()
                .put("count", nodes.items().size())
                .put("unhealthy", nodes.unhealthy())
                .put("down", nodes.down())
                .put("electing", nodes.isElecting());
    }

    private JsonObject counts(Overview all) {
        return new JsonObject()
                .put("locks", all.locks().size())
                .put("held", all.held())
                .put("contended", all.contended().size())
                .put("waiters", all.blockedWaiters())
                .put("deadHolders", all.deadHolders())
                .put("cycles", view.measured(all.graph().cycles().size()))
                .put("selfWaits", view.measured(all.graph().selfWaits().size()))
                .put("clients", all.clients().size())
                .put("elections", all.elections().size())
                .put("leaderless", view.measured(all.leaderless().size()))
                .put("shardGroups", all.shardGroups().size())
                .put("jobs", all.jobs().size())
                .put(
                        "failedJobs",
                        all.jobs().stream().filter(JobStatus::needsAttention).count());
    }

    JsonObject lock(ObservedLock lock, int maxClaims) {
        JsonObject json = new JsonObject()
                .put("name", lock.name())
                .put("kind", lock.kind())
                .put("limit", lock.limit())
                .put("holderCount", lock.holders().size())
                .put("waiterCount", lock.waiters().size())
                .put(
                        "holders",
                        lock.holders().stream()
                                .limit(maxClaims)
                                .map(this::holder)
                                .toList())
                .put("waiters", waiters(lock, maxClaims));
        return waiting(json, "longestWaitMillis", lock.longestWait())
                .put("inCycle", graph.isInCycle(lock.name()))
                .put("leaderless", lock.leaderless().isPresent())
                .put(
                        "value",
                        Optional.ofNullable(lock.value())
                                .filter(value -> value.leader() == null)
                                .map(this::value))
                .put("readAgoMillis", view.ago(lock.readAt()));
    }

    JsonObject group(PrefixGroup group) {
        List<ObservedLock> locks = group.locks();
        JsonObject json = new JsonObject()
                .put("name", group.name())
                .put("isPrefix", group.isPrefix())
                .put("lockCount", locks.size())
                .put("waiterCount", group.waiters())
                .put(
                        "deadHolders",
                        locks.stream().mapToInt(ObservedLock::deadHolders).sum())
                .put("inCycle", locks.stream().anyMatch(lock -> graph.isInCycle(lock.name())))
                .put(
                        "leaderless",
                        locks.stream().anyMatch(lock -> lock.leaderless().isPresent()));
        return waiting(json, "longestWaitMillis", group.longestWait());
    }

    static JsonObject history(List<OptionalInt> steps) {
        return new JsonObject()
                .put("stepMillis", WaiterHistory.STEP)
                .put(
                        "waiters",
                        steps.stream()
                                .map(step -> step.stream().boxed().findAny())
                                .toList());
    }

    static JsonObject selfWait(WaitGraph.SelfWait wait) {
        return new JsonObject()
                .put("client", wait.client())
                .put("lockCount", wait.locks().size())
                .put("locks", wait.locks().stream().limit(MAX_NAMES).toList());
    }

    private JsonObject value(ObservedLock.Value value) {
        return new JsonObject()
                .put("text", value.text())
                .put("ageMillis", view.elapsed(value.since()))
                .put("truncated", value.truncated());
    }

    private JsonObject waiting(JsonObject json, String field, Optional<Since> since) {
        return json.put(field, since.map(view::elapsed))
                .put("waitAtLeast", since.filter(Since::atLeast).isPresent());
    }

    private JsonObject holder(Holder holder) {
        return claimant(holder.who())
                .put("token", holder.token())
                .put("heldMillis", view.elapsed(holder.since()))
                .put("heldAtLeast", holder.since().atLeast())
                .put("released", holder.released())
                .put("kept", holder.kept());
    }

    private List<JsonObject> waiters(ObservedLock lock, int max) {
        return IntStream.range(0, Math.min(max, lock.waiters().size()))
                .mapToObj(index -> {
                    Waiter waiter = lock.waiters().get(index);
                    JsonObject json = claimant(waiter.who()).put("position", index + 1);
                    return waiting(json, "waitMillis", Optional.of(waiter.since()));
                })
                .toList();
    }

    private static JsonObject claimant(Claimant who) {
        return session(who.client())
                .put("purpose", who.purpose())
                .put("inside", who.inside())
                .put("mode", who.share().mode())
                .put("permits", who.share().permits())
                .put("liveness", who.liveness());
    }

    private static JsonObject session(Claimant.Client client) {
        return new JsonObject().put("client", client.name()).put("session", client.session());
    }

    JsonObject edge(WaitGraph.Edge edge) {
        Optional<WaitGraph.Wait> wait = Optional.ofNullable(edge.waiting());
        JsonObject json = new JsonObject()
                .put("kind", edge.reason())
                .put("from", session(edge.from()))
                .put("to", session(edge.to()))
                .put("lock", wait.map(WaitGraph.Wait::lock));
        return waiting(json, "waitMillis", wait.map(WaitGraph.Wait::since)).put("inCycle", graph.isInCycle(edge));
    }

    JsonObject blocker(Blocker blocker, int maxEdges) {
        return session(blocker.client())
                .put("clientCount", blocker.clientCount())
                .put("waitCount", blocker.waitCount())
                .put("inCycle", graph.isInCycle(blocker.client()))
                .put("edges", blocker.edges().limit(maxEdges).map(this::edge).toList());
    }

    JsonObject cycle(Cycle cycle) {
        return new JsonObject()
                .put("verdict", cycle.isLikelyDeadlock() ? "likely" : "possible")
                .put("explanation", cycle.explanation())
                .put("forMillis", view.elapsed(cycle.since()))
                .put("edges", cycle.edges().stream().map(this::edge).toList());
    }

    JsonObject client(ClientSummary client) {
        JsonObject json = session(client.client())
                .put("program", client.client().program())
                .put("liveness", client.liveness())
                .put("inside", client.inside())
                .put("sessionCount", client.sessions().size())
                .put("holdCount", client.holds().size())
                .put("waitCount", client.waitsFor().size())
                .put("holds", client.holds().stream().limit(MAX_NAMES).toList())
                .put(
                        "waitsFor",
                        client.waitsFor().stream().distinct().limit(MAX_NAMES).toList());
        return waiting(json, "longestWaitMillis", client.longestWait())
                .put("inCycle", graph.isInCycle(client.client()));
    }

    JsonObject election(ObservedLock lock) {
        Optional<Holder> leader = lock.leader();
        return new JsonObject()
                .put("name", lock.name())
                .put("leader", leader.map(this::holder))
                .put("value", lock.published())
                .put("transferTo", leader.isPresent() ? null : lock.successor())
                .put("leaderlessMillis", lock.leaderless().map(view::elapsed))
                .put(
                        "leaderlessAtLeast",
                        lock.leaderless().filter(Since::atLeast).isPresent())
                .put("candidateCount", lock.waiters().size())
                .put("candidates", waiters(lock, MAX_NAMES));
    }

    static JsonObject shardGroup(ShardAssignment group) {
        List<JsonObject> members = group.members().stream()
                .map(member -> session(member.who().client())
                        .put("member", member.name())
                        .put("liveness", member.who().liveness())
                        .put("shardCount", member.shards().size())
                        .put(
                                "shards",
                                member.shards().stream().limit(MAX_SHARDS).toList()))
                .toList();
        return new JsonObject()
                .put("name", group.name())
                .put("ownedCount", group.owned())
                .put("members", members);
    }

    JsonObject job(JobStatus job) {
        return new JsonObject()
                .put("name", job.history().job())
                .put("running", job.running())
                .put("failed", job.needsAttention())
                .put("state", job.state())
                .put("detail", job.detail(view, holder -> holder))
                .put(
                        "sinceSuccessMillis",
                        job.history().lastSuccess().map(job::endOf).map(view::elapsed))
                .put(
                        "runs",
                        job.history().runs().stream()
                                .map(run -> run(run, job.endOf(run)))
                                .toList())
                .put("paused", job.isPaused())
                .put("nextRunAt", job.history().nextRun().map(Instant::toEpochMilli))
                .put("missedCount", job.history().status().info().missedCount());
    }

    private JsonObject run(JobRun run, Since end) {
        return new JsonObject()
                .put("client", run.holder())
                .put("token", run.token())
                .put("exitCode", run.exitCode())
                .put("ending", run.ending().label())
                .put("result", run.result())
                .put("at", run.timing().startedAt().toEpochMilli())
                .put("sinceEndMillis", view.elapsed(end))
                .put("durationMillis", run.timing().duration());
    }

    JsonObject event(Event event) {
        Optional<Event.Subject> subject = Optional.ofNullable(event.subject());
        return new JsonObject()
                .put("id", event.when().id())
                .put("at", event.when().timeOfDay().toEpochMilli())
                .put("agoMillis", view.ago(event.when().nanos()))
                .put("kind", event.kind())
                .put("lock", subject.map(Event.Subject::lock))
                .put("client", subject.map(Event.Subject::client))
                .put("token", subject.map(Event.Subject::token))
                .put("detail", event.detail())
                .put("label", event.kind().label());
    }

    static JsonObject node(ClusterMonitor.Node node) {
        Optional<ClusterMonitor.Numbers> numbers = Optional.ofNullable(node.numbers());
        return new JsonObject()
                .put("name", node.name())
                .put("role", node.label())
                .put("healthy", node.healthy())
                .put("lag", numbers.map(ClusterMonitor.Numbers::lag))
                .put("term", numbers.map(ClusterMonitor.Numbers::term))
                .put("sessions", numbers.map(ClusterMonitor.Numbers::sessions))
                .put("locks", numbers.map(ClusterMonitor.Numbers::locks))
                .put("detail", node.detail());
    }
}

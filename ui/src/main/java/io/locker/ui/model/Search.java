package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A case-insensitive substring search in the names and words of a row. A fencing token matches only as a whole, and
 * times and counts do not match. An empty text matches everything.
 */
public record Search(String text) {
    private static final String IN_CYCLE = "in a cycle";

    /** Creates a search for the text without its leading and trailing blanks. */
    public Search {
        text = text.strip();
    }

    /** Returns whether the name of a lock, one of its marks, or one of its claims matches. */
    public boolean matches(ObservedLock lock, View view) {
        return matches(lock.name().value())
                || (lock.kind() != ObservedLock.Kind.LOCK && matches(lock.kind()))
                || (view.overview().graph().isInCycle(lock.name()) && matches(IN_CYCLE))
                || (lock.leaderless().isPresent() && matches("no leader"))
                || (lock.holders().isEmpty() && matches("nobody"))
                || lock.holders().stream().anyMatch(this::matches)
                || lock.claimants().anyMatch(who -> matches(who) || matches(who.purpose()));
    }

    /** Returns whether an election matches as a lock, or by what its leader has published or decided. */
    public boolean matchesElection(ObservedLock election, View view) {
        return matches(election, view)
                || election.published().filter(this::matches).isPresent()
                || election.successor().filter(this::matches).isPresent();
    }

    /** Returns whether the name, a session, a lock or a mark of a program matches. */
    public boolean matches(ClientSummary client, View view) {
        return matches(client.client().name())
                || client.sessions().stream().anyMatch(this::matches)
                || matches(client.liveness())
                || (view.overview().graph().isInCycle(client.client()) && matches(IN_CYCLE))
                || Stream.concat(client.holds().stream(), client.waitsFor().stream())
                        .map(LockName::value)
                        .anyMatch(this::matches);
    }

    /** Returns whether the name of a group, one of its members, or one of their shards matches. */
    public boolean matches(ShardAssignment group) {
        return matches(group.name())
                || group.members().stream()
                        .anyMatch(member -> matches(member.name())
                                || matches(member.who())
                                || member.shards().stream().anyMatch(this::matches));
    }

    /**
     * Returns whether the name of a job, its state, the reason for that, or the client of its last run matches. A job
     * that needs attention also matches "failing", the word by which the page counts it.
     */
    public boolean matches(JobStatus job, View view) {
        return matches(job.history().job().value())
                || matches(job.label())
                || (job.needsAttention() && matches("failing"))
                || matches(job.detail(view, UnaryOperator.identity()))
                || job.history().runs().stream().limit(1).anyMatch(run -> matches(run.holder()));
    }

    /** Returns whether the kind, the detail or the subject of an event matches. */
    public boolean matches(Event event) {
        Event.Subject subject = event.subject();
        return matches(event.kind().label())
                || matches(event.detail())
                || (subject != null
                        && (matches(subject.lock().value()) || matches(subject.client()) || matches(subject.token())));
    }

    private boolean matches(ObservedLock.Holder holder) {
        return matches(holder.token())
                || (holder.released() && matches("released"))
                || (holder.kept() && matches("kept"))
                || (holder.who().share().mode() == LockMode.SHARED
                        && holder.who().share().permits() == 0
                        && matches(LockMode.SHARED));
    }

    /** A row marks a client only if it is not known to be alive. */
    private boolean matches(Claimant who) {
        return matches(who.client().name())
                || matches(who.session())
                || (who.liveness() != Liveness.ALIVE && matches(who.liveness()));
    }

    private boolean matches(@Nullable FencingToken token) {
        return token != null && token.toString().equals(text);
    }

    private boolean matches(Enum<?> word) {
        return matches(word.name().toLowerCase(Locale.ROOT));
    }

    private boolean matches(@Nullable String string) {
        for (int at = 0; string != null && at + text.length() <= string.length(); at++) {
            if (string.regionMatches(true, at, text, 0, text.length())) {
                return true;
            }
        }
        return false;
    }
}

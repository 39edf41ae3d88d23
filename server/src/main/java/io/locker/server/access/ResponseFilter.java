package io.locker.server.access;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Event;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.Reply;
import java.util.List;

/**
 * Filters the server's messages for one user: removes the prefix from its own sessions, and hides locks it may not see.
 */
final class ResponseFilter {
    /** The placeholder for a name that the user may not see. */
    static final LockName HIDDEN = new LockName("(hidden)");

    private final SessionNamespace namespace;

    ResponseFilter(SessionNamespace namespace) {
        this.namespace = namespace;
    }

    ServiceMessage.Response asUserSees(ServiceMessage.Response answer, UserPermissions rights) {
        if (answer instanceof ServiceMessage.CommandExecuted replied) {
            Reply reply = asUserSees(replied.reply(), rights);
            return new ServiceMessage.CommandExecuted(replied.id(), reply, replied.lock());
        }
        if (answer instanceof ServiceMessage.SessionResumed resumed) {
            List<ServiceMessage.ClaimStatus> standings = resumed.standings().stream()
                    .map(one -> new ServiceMessage.ClaimStatus(
                            one.lock(),
                            namespace.toUser(one.claim()),
                            asUserSees(one.reply(), rights),
                            one.surroundings()))
                    .toList();
            return new ServiceMessage.SessionResumed(resumed.id(), resumed.alive(), standings);
        }
        if (answer instanceof ServiceMessage.LockInspected inspected) {
            String document =
                    LockDocumentCodec.renamed(inspected.document(), claim -> shown(claim, rights), namespace::toUser);
            return new ServiceMessage.LockInspected(
                    inspected.id(), document, inspected.waiting(), inspected.now(), inspected.isTruncated());
        }
        return answer;
    }

    /**
     * Returns a claim as the user may see it. Another user's multi-lock claim lists only the locks that this user may
     * inspect.
     */
    private Claim shown(Claim claim, UserPermissions rights) {
        Claim out = namespace.toUser(claim);
        if (namespace.isOwn(claim.id()) || claim.together().isEmpty()) {
            return out;
        }
        List<LockName> seen = claim.together().stream()
                .filter(name -> rights.may(Permission.INSPECT, name.value()))
                .toList();
        return new Claim(out.id(), out.demand(), out.origin(), out.payload(), seen);
    }

    private Reply asUserSees(Reply reply, UserPermissions rights) {
        if (reply instanceof Reply.Granted granted) {
            return new Reply.Granted(asUserSees(granted.grant()), granted.number());
        }
        if (reply instanceof Reply.Converted converted) {
            return new Reply.Converted(asUserSees(converted.grant()));
        }
        if (reply instanceof Reply.Deadlock deadlock) {
            return new Reply.Deadlock(deadlock.cycle().stream()
                    .map(wait -> asUserSees(wait, rights))
                    .toList());
        }
        return reply;
    }

    private Reply.DeadlockStep asUserSees(Reply.DeadlockStep wait, UserPermissions rights) {
        boolean visible = namespace.isOwn(wait.claim())
                || rights.may(Permission.INSPECT, wait.lock().value());
        return new Reply.DeadlockStep(
                namespace.toUser(wait.actor()), namespace.toUser(wait.claim()), visible ? wait.lock() : HIDDEN);
    }

    private Grant asUserSees(Grant grant) {
        return new Grant(namespace.toUser(grant.claim()), grant.token(), grant.since());
    }

    ServiceMessage.SessionEvent asUserSees(ServiceMessage.SessionEvent happened) {
        return new ServiceMessage.SessionEvent(asUserSees(happened.event()), happened.lock());
    }

    private Event asUserSees(Event event) {
        if (event instanceof Event.Granted granted) {
            return new Event.Granted(granted.lock(), asUserSees(granted.grant()), granted.waiting());
        }
        if (event instanceof Event.Converted converted) {
            return new Event.Converted(converted.lock(), asUserSees(converted.grant()));
        }
        if (event instanceof Event.Broken broken) {
            return new Event.Broken(broken.lock(), namespace.toUser(broken.claim()), broken.note());
        }
        if (event instanceof Event.Settled settled) {
            return new Event.Settled(settled.lock(), namespace.toUser(settled.claim()), settled.result());
        }
        if (event instanceof Event.Contended contended) {
            return new Event.Contended(contended.lock(), namespace.toUser(contended.claim()));
        }
        Event.SessionEnded ended = (Event.SessionEnded) event;
        return new Event.SessionEnded(namespace.toUser(ended.session()), ended.expired());
    }
}

package io.locker.server.access;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage;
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
        return switch (answer) {
            case ServiceMessage.CommandExecuted replied -> {
                Reply reply = asUserSees(replied.reply(), rights);
                yield new ServiceMessage.CommandExecuted(replied.id(), reply, replied.lock());
            }
            case ServiceMessage.SessionResumed resumed -> {
                List<ServiceMessage.ClaimStatus> standings = resumed.standings().stream()
                        .map(one -> new ServiceMessage.ClaimStatus(
                                one.lock(),
                                namespace.toUser(one.claim()),
                                asUserSees(one.reply(), rights),
                                one.surroundings()))
                        .toList();
                yield new ServiceMessage.SessionResumed(resumed.id(), resumed.alive(), standings);
            }
            case ServiceMessage.LockInspected inspected -> {
                String document = LockDocumentCodec.renamed(inspected.document(), namespace::toUser, namespace::toUser);
                yield new ServiceMessage.LockInspected(
                        inspected.id(), document, inspected.waiting(), inspected.now(), inspected.isTruncated());
            }
            case ServiceMessage.NamesListed _, ServiceMessage.Failed _ -> answer;
        };
    }

    private Reply asUserSees(Reply reply, UserPermissions rights) {
        return switch (reply) {
            case Reply.Granted granted -> new Reply.Granted(asUserSees(granted.grant()), granted.number());
            case Reply.Converted converted -> new Reply.Converted(asUserSees(converted.grant()));
            case Reply.Deadlock deadlock ->
                new Reply.Deadlock(deadlock.cycle().stream()
                        .map(wait -> asUserSees(wait, rights))
                        .toList());
            case Reply.Queued _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _ -> reply;
        };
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
        return switch (event) {
            case Event.Granted granted ->
                new Event.Granted(granted.lock(), asUserSees(granted.grant()), granted.waiting());
            case Event.Converted converted -> new Event.Converted(converted.lock(), asUserSees(converted.grant()));
            case Event.Broken broken ->
                new Event.Broken(broken.lock(), namespace.toUser(broken.claim()), broken.note());
            case Event.Settled settled ->
                new Event.Settled(settled.lock(), namespace.toUser(settled.claim()), settled.result());
            case Event.Contended contended ->
                new Event.Contended(contended.lock(), namespace.toUser(contended.claim()));
            case Event.SessionEnded ended -> new Event.SessionEnded(namespace.toUser(ended.session()), ended.expired());
        };
    }
}

package io.locker.server.http;

import io.locker.server.http.request.Json;
import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Streams the events of a session to a client. */
final class SessionEventStreamer implements SessionListener {
    private final EventExecutor loop;
    private @Nullable EventStream stream;

    SessionEventStreamer(EventExecutor loop) {
        this.loop = loop;
    }

    @Override
    public EventExecutor loop() {
        return loop;
    }

    /** Sends the state of all claims, followed by all later events. */
    void begin(EventStream to, List<ClaimStatus> standings) {
        stream = to;
        standings.forEach(standing -> to.tell("standing", standing(standing)));
    }

    /** Returns the state of a claim as JSON fields. */
    static Map<String, Object> standing(ClaimStatus standing) {
        Json.Fields fields = new Json.Fields()
                .put("name", standing.lock().value())
                .put("claim", ProblemMapper.text(standing.claim().number()));
        Reply reply = standing.reply();
        switch (reply) {
            case Reply.Granted granted ->
                fields.put("state", "held")
                        .put("token", ProblemMapper.text(granted.grant().token()));
            case Reply.Queued queued ->
                fields.put("state", "waiting")
                        .put("number", ProblemMapper.text(queued.number()))
                        .put("position", queued.position() + 1);
            case Reply.Broken broken -> broken(fields.put("state", "broken"), broken);
            case Reply.Converted _,
                    Reply.Busy _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Refused _,
                    Reply.Settled _,
                    Reply.Deadlock _ -> fields.put("state", "over");
        }
        return fields.done();
    }

    private static Json.Fields broken(Json.Fields fields, Reply.Broken broken) {
        return fields.put("token", ProblemMapper.text(broken.token()))
                .put("by", broken.by())
                .put("reason", broken.reason());
    }

    @Override
    public void happened(Event event) {
        EventStream open = stream;
        if (open != null) { // earlier events are reflected in the initial state
            tell(event, open);
        }
    }

    private static void tell(Event event, EventStream stream) {
        switch (event) {
            case Event.SessionEnded(String session, boolean expired) -> {
                stream.tell("session-ended", Map.of("session", session, "expired", expired));
                stream.end();
            }
            case Event.Granted granted -> {
                String token = ProblemMapper.text(granted.grant().token());
                stream.tell("granted", fieldsOf(granted).put("token", token).done());
            }
            case Event.Broken broken ->
                stream.tell("broken", broken(fieldsOf(broken), broken.note()).done());
            case Event.Contended contended ->
                stream.tell("contended", fieldsOf(contended).done());
            case Event.Converted _, Event.Settled _ -> {}
        }
    }

    private static Json.Fields fieldsOf(Event.ClaimEvent event) {
        return new Json.Fields()
                .put("name", event.lock().value())
                .put("claim", ProblemMapper.text(event.claim().number()));
    }

    @Override
    public void ended(EngineUnavailableException why) {
        EventStream open = stream;
        if (open != null) {
            open.tell("moved", Map.of("detail", String.valueOf(why.getMessage())));
            open.end();
        }
    }
}

package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads the body of one response of etcd's gateway, which has one message or one error in each line. */
final class EtcdGatewayResponse<R extends Message> {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final R prototype;
    private final Consumer<R> messages;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final CompletableFuture<Status> status = new CompletableFuture<>();
    private int httpStatus;
    private boolean fromEtcd;
    private boolean notHttp;

    EtcdGatewayResponse(MethodDescriptor<?, R> method, Consumer<R> messages) {
        prototype =
                Objects.requireNonNull(((PrototypeMarshaller<R>) method.getResponseMarshaller()).getMessagePrototype());
        this.messages = messages;
    }

    /** Returns the final status of the call. */
    CompletableFuture<Status> status() {
        return status;
    }

    /** Returns whether something other than etcd has responded, and does not merely report an outage or overload. */
    boolean isFromOtherServer() {
        return notHttp
                || (!fromEtcd && httpStatus >= OK && httpStatus < SERVER_ERROR && httpStatus != TOO_MANY_REQUESTS);
    }

    /** Returns whether etcd has responded, even with an error. */
    boolean isFromEtcd() {
        return fromEtcd;
    }

    void begin(int httpStatus) {
        this.httpStatus = httpStatus;
    }

    /** Ends the call because Netty could not decode the response; for a truncated one it has another exception. */
    void endMalformed(Throwable cause) {
        notHttp = httpStatus == 0 && cause instanceof IllegalArgumentException;
        status.complete(Status.UNKNOWN
                .withDescription("The response is not valid HTTP.")
                .withCause(cause));
    }

    /** Reads a part of the body; {@code isLast} ends the call. */
    void read(byte[] part, boolean isLast) {
        int from = 0;
        for (int i = 0; i < part.length; i++) {
            if (part[i] == '\n') {
                line.write(part, from, i - from);
                from = i + 1;
                endLine();
            }
        }
        line.write(part, from, part.length - from);
        if (line.size() > EtcdConnection.MAX_RESPONSE_BYTES) {
            fail("The response is too large.");
        } else if (isLast) {
            endLine();
            if (fromEtcd) {
                status.complete(Status.OK);
            } else {
                fail("The response is empty.");
            }
        }
    }

    private void endLine() {
        String text = line.toString(UTF_8);
        line.reset();
        if (!text.isBlank() && !status.isDone()) {
            parse(text).ifPresent(messages);
        }
    }

    /** Fails the call unless the text is a message. A stream wraps its messages and its errors. */
    @SuppressWarnings("unchecked")
    private Optional<R> parse(String text) {
        try {
            JsonObject json = unwrap(unwrap(JsonParser.parseString(text).getAsJsonObject(), "result"), "error");
            if (httpStatus == OK && json.has("header")) {
                R message = (R) EtcdJson.read(json, prototype.newBuilderForType());
                fromEtcd = true;
                return Optional.of(message);
            }
            fromEtcd |= json.has("message") && json.has("code") && httpStatus != NOT_FOUND;
            fail(json.has("message") ? json.get("message").getAsString() : text);
        } catch (RuntimeException malformed) {
            fail(text);
        }
        return Optional.empty();
    }

    private static JsonObject unwrap(JsonObject json, String name) {
        JsonElement inner = json.get(name);
        return inner instanceof JsonObject object ? object : json;
    }

    private void fail(String detail) {
        Status code = httpStatus == NOT_FOUND ? Status.UNIMPLEMENTED : Status.UNKNOWN;
        status.complete(code.withDescription("HTTP " + httpStatus + " " + detail));
    }
}

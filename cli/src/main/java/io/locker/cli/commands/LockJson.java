package io.locker.cli.commands;

import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.Holder;
import io.locker.api.LockInfo.Share;
import io.locker.api.LockInfo.Waiter;
import io.locker.api.LockStatus;
import io.locker.ui.text.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A lock as JSON. The names of the fields are promised; new ones may come. Tokens are strings: they may exceed 2^53.
 *
 * <ul>
 *   <li>{@code limit} is a semaphore's number of permits, or 0.
 *   <li>{@code mode} is {@code exclusive}, {@code update} or {@code shared}.
 *   <li>{@code liveness} is {@code alive}, {@code dead} or {@code unknown}.
 *   <li>{@code heldForMillis} is null if the store has no clock.
 *   <li>{@code released} means that the holder is done, but its minimum hold time is not over.
 *   <li>{@code kept} marks a lock that a client keeps between its holds, and which may be unused.
 *   <li>{@code value} is null if the lock has no value. Otherwise its {@code text} is the value exactly as it is
 *       stored.
 * </ul>
 */
final class LockJson {

    private LockJson() {}

    static String of(LockStatus status) {
        LockInfo info = status.info();
        List<Waiter> waiters = info.waiters();
        JsonObject json = new JsonObject()
                .put("name", info.name().value())
                .put("free", info.isFree())
                .put("limit", info.limit())
                .put(
                        "holders",
                        info.holders().stream()
                                .map(holder -> holder(holder, status.liveness(holder)))
                                .toList())
                .put(
                        "waiters",
                        IntStream.range(0, waiters.size())
                                .mapToObj(i -> waiter(i + 1, waiters.get(i), status.liveness(waiters.get(i))))
                                .toList())
                .put("value", info.value().map(LockJson::value));
        return (info.isTruncated() ? json.put("truncated", true) : json).toString();
    }

    private static JsonObject holder(Holder holder, Liveness liveness) {
        JsonObject json = new JsonObject()
                .put("holder", holder.holder())
                .put("session", holder.session())
                .put("purpose", holder.purpose());
        return share(holder.share(), json)
                .put("token", holder.token().toString())
                .put("heldForMillis", holder.heldFor())
                .put("released", holder.grant().released())
                .put("kept", holder.isKept())
                .put("liveness", liveness);
    }

    private static JsonObject waiter(int position, Waiter waiter, Liveness liveness) {
        JsonObject json = new JsonObject()
                .put("position", position)
                .put("holder", waiter.holder())
                .put("session", waiter.session())
                .put("purpose", waiter.purpose());
        return share(waiter.share(), json).put("liveness", liveness);
    }

    private static JsonObject share(Share share, JsonObject json) {
        return json.put("mode", share.mode()).put("permits", share.permits());
    }

    private static JsonObject value(LockInfo.AttachedValue value) {
        return new JsonObject().put("text", value.text()).put("ageMillis", value.age());
    }
}

package io.locker.hold;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.driver.ClientContext;
import java.lang.ref.Reference;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The holds of a multi-lock. Each is an ordinary hold, which the program may also release or change by itself. */
public final class ClientMultiHold implements MultiHold {
    private final ClientContext client;
    private final List<ClientHold> parts;
    private final List<String> names;
    private final List<Hold> owned;

    /** Wraps holds, which must be sorted by name, for the program and on behalf of the thread that requested them. */
    public ClientMultiHold(ClientContext client, List<ClientHold> parts, Thread taker) {
        this.client = client;
        this.parts = List.copyOf(parts);
        names = parts.stream().map(part -> part.name().value()).toList();
        owned = parts.stream()
                .<Hold>map(part -> LeakDetectingHold.of(part, taker))
                .toList();
    }

    @Override
    public List<Hold> holds() {
        return owned;
    }

    @Override
    public FencingToken token(String name) {
        int index = Collections.binarySearch(names, Objects.requireNonNull(name, "name"));
        if (index < 0) {
            throw new IllegalArgumentException("The multi-lock does not include this name. name=" + name + " first="
                    + names.getFirst() + " names=" + names.size());
        }
        return parts.get(index).token();
    }

    @Override
    public boolean isValid() {
        return parts.stream().allMatch(Hold::isValid);
    }

    @Override
    public void check() {
        parts.forEach(Hold::check);
    }

    @Override
    public CompletableFuture<Loss> lost() {
        CompletableFuture<Loss> first = new CompletableFuture<>();
        for (ClientHold part : parts) {
            CompletableFuture<?> _ = part.lost().thenAccept(first::complete);
        }
        return first;
    }

    @Override
    public Release release() {
        try {
            return BatchRelease.release(client, parts);
        } finally {
            Reference.reachabilityFence(owned);
        }
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        try {
            return BatchRelease.releaseAsync(client, parts);
        } finally {
            Reference.reachabilityFence(owned);
        }
    }

    @Override
    public void close() {
        try {
            release();
        } catch (LockException | IllegalStateException e) {
            // The client keeps retrying the releases, so the caller of close could do nothing.
        }
    }

    @Override
    public String toString() {
        return "MultiHold[first=" + names.getFirst() + " names=" + names.size() + "]";
    }
}

package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.MergeBatch;
import io.locker.api.MergedOperation;
import io.locker.api.OperationId;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An operation in the hands of a worker, without a lock around it. */
final class FakeOperation implements MergedOperation<Integer, String> {
    static final LockName NAME = new LockName("stock/42");

    private final OperationId id;
    private final long leastOpen;
    private final int value;
    private @Nullable String outcome;

    FakeOperation(String client, long number, long leastOpen, int value) {
        this.id = new OperationId(client, number);
        this.leastOpen = leastOpen;
        this.value = value;
    }

    /** What a holder with a token is given. */
    static MergeBatch<Integer, String> batch(FencingToken token, FakeOperation... operations) {
        return batch(token, true, operations);
    }

    static MergeBatch<Integer, String> batch(FencingToken token, boolean isValid, FakeOperation... operations) {
        Hold hold = (Hold) Proxy.newProxyInstance(
                Hold.class.getClassLoader(),
                new Class<?>[] {Hold.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "name" -> NAME;
                    case "mode" -> LockMode.EXCLUSIVE;
                    case "token" -> token;
                    case "isValid" -> isValid;
                    case "lost" -> new CompletableFuture<Loss>();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        return new MergeBatch<>() {
            @Override
            public Hold hold() {
                return hold;
            }

            @Override
            public List<MergedOperation<Integer, String>> operations() {
                return List.of(operations);
            }
        };
    }

    @Override
    public OperationId id() {
        return id;
    }

    @Override
    public long leastOpen() {
        return leastOpen;
    }

    @Override
    public Integer value() {
        return value;
    }

    @Override
    public void settle(String result) {
        outcome = "+" + result;
    }

    @Override
    public void fail(String reason) {
        outcome = "-" + reason;
    }

    @Override
    public String outcome() {
        if (outcome == null) {
            throw new IllegalStateException("not settled");
        }
        return outcome;
    }

    @Override
    public void settleAgain(String remembered) {
        outcome = remembered;
    }
}

package io.locker.testsupport.sim.store;

import io.locker.protocol.BackendRequest;
import io.locker.protocol.LockOperation;
import io.locker.spi.Swap;

/** Requests and operations as clients have them that make a mistake. */
final class BuggyStoreRequests {
    private BuggyStoreRequests() {}

    /** A ticket that stands in the inbox like any other claim. */
    static LockOperation ticket(LockOperation operation) {
        return operation instanceof LockOperation.Acquire acquire && acquire.waitMode() == LockOperation.WaitMode.TICKET
                ? new LockOperation.Acquire(acquire.claim(), LockOperation.WaitMode.QUEUE)
                : operation;
    }

    /** A request in which a claim has lost its mode. */
    static BackendRequest ask(BackendRequest request) {
        if (request instanceof BackendRequest.Post post) {
            return new BackendRequest.Post(
                    post.name(),
                    post.requests().stream().map(BuggyStoreRequests::text).toList(),
                    post.wake());
        }
        if (request instanceof BackendRequest.Write write) {
            Swap swap = write.swap();
            String document = swap.document();
            String mangled = document == null ? null : text(document);
            return new BackendRequest.Write(
                    new Swap(swap.name(), swap.expected(), mangled, swap.taken(), swap.wake()), write.release());
        }
        return request;
    }

    private static String text(String text) {
        return text.replace(" exclusive", " shared").replace(" 2/", " 1/");
    }
}

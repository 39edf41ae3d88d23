package io.locker.merging;

/** An operation that was submitted, and the loop that sends it. */
record QueuedOperation(ClaimLoop loop, Submission submission) {}

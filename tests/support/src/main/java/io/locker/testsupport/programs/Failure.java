package io.locker.testsupport.programs;

import org.jspecify.annotations.Nullable;

/**
 * A run that went wrong.
 *
 * <p>After a failure, the test spends up to 90 seconds on removing threads, steps and options from the program. It then
 * shows the smallest program that still failed, and the state of its threads and locks. If the smaller program does not
 * fail again, the message says {@code shrunk=false} and shows the original one.
 *
 * <p>A thread runs its lines one after the other. In a line such as {@code LOCK(0lock) > LOCK(1lock)}, the second step
 * runs while the first one holds its lock.
 *
 * @param program the program that ran
 * @param symptom what went wrong
 * @param scene what the threads were doing, and who held and awaited each lock
 * @param cause what a thread threw; null if none did
 */
record Failure(
        Program program,
        Symptom symptom,
        String scene,
        @Nullable Throwable cause) {

    enum Symptom {
        HANG("A correct program stopped making progress."),
        STARVATION("A caller got its lock only when the others stopped asking for it."),
        CONFLICT("Two callers had holds that exclude each other."),
        LEFTOVER("A lock was still held or awaited after the program had ended."),
        EXCEPTION("A call of a correct program failed.");

        private final String sentence;

        Symptom(String sentence) {
            this.sentence = sentence;
        }

        String sentence() {
            return sentence;
        }
    }

    boolean isLike(Failure other) {
        return symptom == other.symptom
                && (cause == null || other.cause == null || cause.getClass().equals(other.cause.getClass()));
    }
}

package io.locker.spi;

/**
 * The result of a {@link Swap}.
 *
 * @param applied whether the document was written
 * @param record the current record: with the new revision if the swap was applied (0 if it removed the document), and
 *     otherwise the record that caused the conflict
 */
public record SwapResult(boolean applied, LockRecord record) {}

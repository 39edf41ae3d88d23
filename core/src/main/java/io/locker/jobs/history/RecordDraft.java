package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.LockInfo.AttachedValue;
import java.time.Duration;
import java.util.Optional;

/** A record during one attempt to change it. {@link JobRecord} sends the result. No I/O; not thread-safe. */
public final class RecordDraft {
    private final Optional<AttachedValue> value;
    private final FencingToken token;
    private Optional<Replacement> replacement = Optional.empty();

    /** The new text of a record, which is empty to delete it, and how long to keep it. */
    record Replacement(String text, Duration retention) {}

    RecordDraft(Optional<AttachedValue> value, FencingToken token) {
        this.value = value;
        this.token = token;
    }

    /** Returns the record as it was read. */
    public Optional<AttachedValue> value() {
        return value;
    }

    /** Returns a token that no other successful change of this record has. */
    public FencingToken token() {
        return token;
    }

    /** Replaces the record. */
    public void write(String text, Duration retention) {
        replacement = Optional.of(new Replacement(text, retention));
    }

    /** Deletes the record. */
    public void delete() {
        write("", Duration.ZERO);
    }

    boolean hasText(String text) {
        return value.filter(stored -> stored.text().equals(text)).isPresent();
    }

    Optional<Replacement> replacement() {
        return replacement;
    }
}

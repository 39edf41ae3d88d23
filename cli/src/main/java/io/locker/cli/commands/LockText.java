package io.locker.cli.commands;

import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockInfo.Holder;
import io.locker.api.LockInfo.Share;
import io.locker.api.LockInfo.Waiter;
import io.locker.api.LockMode;
import io.locker.api.LockStatus;
import io.locker.cli.support.Durations;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.SafeText;
import io.locker.election.LeaderAttachment;
import io.locker.jobs.history.JobRecordKind;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A lock as text for people. Scripts read {@link LockJson}. */
final class LockText {

    private LockText() {}

    /** Returns whether a listing omits the lock: it is unused, or it only stores a record of a job. */
    static boolean isIdle(LockInfo info) {
        return info.isFree()
                && info.waiters().isEmpty()
                && (info.value().isEmpty() || JobRecordKind.isAnyStoredIn(info));
    }

    /** Returns the lock as one line. */
    static String line(LockStatus status) {
        LockInfo info = status.info();
        StringBuilder line = new StringBuilder(SafeText.of(info.name().value())).append("  ");
        if (info.isFree()) {
            line.append("free");
        } else {
            line.append(HolderText.heldBy(info.holders()));
            line.append(", token ").append(info.holders().getFirst().token()).append(holderLiveness(status));
        }
        if (!info.waiters().isEmpty()) {
            line.append(", ").append(info.waiters().size()).append(" waiting");
            long dead = info.waiters().stream()
                    .filter(waiter -> status.liveness(waiter) == Liveness.DEAD)
                    .count();
            line.append(dead == 0 ? "" : " (" + dead + " dead)");
        }
        line.append(info.isTruncated() ? ", and more" : "");
        return line.toString();
    }

    private static String holderLiveness(LockStatus status) {
        List<Holder> holders = status.info().holders();
        List<Liveness> all = holders.stream()
                .filter(holder -> !holder.grant().released())
                .map(status::liveness)
                .toList();
        int dead = Collections.frequency(all, Liveness.DEAD);
        if (dead > 0) {
            return dead == holders.size() ? suffix(Liveness.DEAD) : ", " + dead + " of " + holders.size() + " dead";
        }
        return suffix(all.contains(Liveness.UNKNOWN) ? Liveness.UNKNOWN : Liveness.ALIVE);
    }

    private static String suffix(Liveness liveness) {
        return switch (liveness) {
            case ALIVE -> "";
            case DEAD -> ", dead (session ended)";
            case UNKNOWN -> ", liveness unknown";
        };
    }

    /** Returns the lock as several lines, without a final line break. */
    static String page(LockStatus status) {
        LockInfo info = status.info();
        StringBuilder page = new StringBuilder(SafeText.of(info.name().value()));
        if (info.limit() > 0) {
            page.append("  semaphore of ").append(info.limit());
        }
        if (info.isFree()) {
            page.append("\n  free");
        }
        for (Holder holder : info.holders()) {
            page.append(holder.isKept() ? "\n  kept by " : "\n  held by ")
                    .append(HolderText.who(holder.holder(), holder.purpose()));
            page.append(share(holder.share()));
            holder.heldFor().ifPresent(held -> page.append(" for ").append(Durations.describe(held)));
            page.append(", token ").append(holder.token());
            page.append(
                    holder.grant().released()
                            ? ", released, within its minimum hold time"
                            : suffix(status.liveness(holder)));
        }
        List<Waiter> waiters = info.waiters();
        for (int i = 0; i < waiters.size(); i++) {
            Waiter waiter = waiters.get(i);
            page.append("\n  ").append(HolderText.ordinal(i + 1)).append(" in line ");
            page.append(HolderText.who(waiter.holder(), waiter.purpose())).append(share(waiter.share()));
            page.append(suffix(status.liveness(waiter)));
        }
        if (info.isTruncated()) {
            page.append("\n  further holders or waiters are not shown");
        }
        info.value()
                .ifPresent(value -> page.append("\n  ")
                        .append(value(value, status))
                        .append(", ")
                        .append(Durations.describe(value.age()))
                        .append(" old"));
        return page.toString();
    }

    /** Returns what an operator must know about an exclusive holder, whose hand-overs the backend does not see. */
    static Optional<String> noteOnSeries(LockInfo info) {
        boolean mayBeSeries = info.limit() == 0
                && info.holders().stream()
                        .anyMatch(holder -> holder.share().mode() == LockMode.EXCLUSIVE && !holder.isKept());
        return mayBeSeries
                ? Optional.of("The purpose, time and token belong to a series of holds: in the first half second, the"
                        + " process may have passed the lock to another of its threads.")
                : Optional.empty();
    }

    /** The value of an election is shown as its leader gave it, without the line that elections put before it. */
    private static String value(AttachedValue value, LockStatus status) {
        return LeaderAttachment.of(Optional.of(value))
                .map(leader -> label(leader, status) + " " + quoted(leader.text()))
                .orElseGet(() -> "value " + quoted(value.text()));
    }

    /** A leader that dies leaves its value behind. */
    private static String label(LeaderAttachment leader, LockStatus status) {
        if (leader.kind() == LeaderAttachment.Kind.NEXT) {
            return "leadership transferred to";
        }
        boolean leads = status.info().holders().stream()
                .anyMatch(holder -> holder.token().equals(leader.token()) && status.liveness(holder) != Liveness.DEAD);
        return leads ? "leader's value" : "former leader's value";
    }

    private static String quoted(String text) {
        return "\"" + SafeText.of(text) + "\"";
    }

    private static String share(Share share) {
        if (share.permits() > 0) {
            return ", " + share.permits() + (share.permits() == 1 ? " permit" : " permits");
        }
        return ", " + share.mode().name().toLowerCase(Locale.ROOT);
    }
}

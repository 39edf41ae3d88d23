package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.store.PauseReport;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks whether a grant reaches a standby that can be promoted before its client learns of it. */
final class PostgresStandbys {
    /**
     * Lists the receivers of the log. Logical replication has a database, and a backup or an archiver replays nothing;
     * neither can be promoted. A user outside {@code pg_read_all_stats} sees no states, and has only the names to go
     * by.
     */
    private static final String RECEIVERS = """
            select r.application_name, r.sync_state,
                (a.datid is null and case when r.state is not null then r.replay_lsn is not null
                    else r.application_name not in
                        ('pg_basebackup', 'pg_receivewal', 'barman_receive_wal', 'barman_streaming_backup') end)::text
            from pg_stat_replication r join pg_stat_activity a using (pid)""";

    /** The number in {@code synchronous_standby_names}. A list without a number asks for one standby. */
    private static final Pattern REQUIRED = Pattern.compile("(?i)\\s*(?:(?:any|first)\\s+)?([0-9]{1,9})\\s*\\(");

    private final String names;
    private final String consequence;
    private final Checkup checkup;

    /** A receiver of the log, whose state is empty if this user may not see it. */
    private record Receiver(String name, String state, boolean isStandby) {}

    /** Creates the check for the value of {@code synchronous_standby_names}. Any name there turns the pause off. */
    PostgresStandbys(String names, String consequence, Checkup checkup) {
        this.names = names;
        this.consequence = names.isEmpty() ? consequence : PauseReport.WITHOUT_PAUSE;
        this.checkup = checkup;
    }

    void examine(ServerQueries queries) {
        List<Receiver> receivers;
        try {
            receivers = queries.rows(RECEIVERS).stream()
                    .map(row -> new Receiver(row.get(0), row.get(1), Boolean.parseBoolean(row.get(2))))
                    .toList();
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(Check.REPLICATION, "The server did not report its standbys. detail=" + e.getMessage());
            return;
        }
        judge(
                receivers.stream()
                        .filter(Receiver::isStandby)
                        .map(Receiver::state)
                        .toList(),
                receivers.stream().filter(this::mayConfirm).toList());
    }

    private void judge(List<String> standbyStates, List<Receiver> confirming) {
        int required = required();
        List<String> others = confirming.stream()
                .filter(receiver -> !receiver.isStandby())
                .map(Receiver::name)
                .toList();
        boolean isHidden = standbyStates.contains("");
        String fields = " standbys=" + standbyStates.size() + " synchronous_standby_names='" + names + "'"
                + (others.isEmpty() ? "" : " notPromotable=" + others);
        if (confirming.size() < required) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant waits for more synchronous standbys than are connected." + fields,
                    Guarantee.PROGRESS,
                    "Start the missing standbys, or correct synchronous_standby_names.");
        } else if (standbyStates.isEmpty()) {
            checkup.sound(Check.REPLICATION, "No standby is connected.");
        } else if (isHidden && required > 0 && others.size() < confirming.size()) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Only a member of pg_read_all_stats can see which standbys are synchronous." + fields);
        } else if (others.size() >= required) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant does not wait for a standby, so a failover can undo it." + consequence + fields,
                    Guarantee.LINEARIZABLE,
                    "Name only standbys in synchronous_standby_names, or protect the resource with a guard."
                            + (isHidden
                                    ? " To tell an archiver from a standby, this user needs pg_read_all_stats."
                                    : ""));
        } else {
            checkup.sound(
                    Check.REPLICATION,
                    "A grant waits for a synchronous standby; do not promote any other standby." + fields + " states="
                            + standbyStates);
            checkup.leaveOpen(
                    Question.MEMBER_LOSS,
                    "A standby confirms each grant, but the checks do not show what would promote or replace it, or"
                            + " whether clients can reach it.");
        }
    }

    /** Returns the number of receivers for which a commit waits. */
    private int required() {
        if (names.isEmpty()) {
            return 0;
        }
        Matcher number = REQUIRED.matcher(names);
        return number.lookingAt() ? Integer.parseInt(number.group(1)) : 1;
    }

    private boolean mayConfirm(Receiver receiver) {
        if (receiver.state().isEmpty()) {
            return names.contains("*")
                    || names.toLowerCase(Locale.ROOT).contains(receiver.name().toLowerCase(Locale.ROOT));
        }
        return receiver.state().equals("sync") || receiver.state().equals("quorum");
    }
}

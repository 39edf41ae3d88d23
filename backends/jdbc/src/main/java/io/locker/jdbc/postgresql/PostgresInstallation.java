package io.locker.jdbc.postgresql;

import io.locker.internal.sql.Publications;
import io.locker.internal.text.ResourceText;
import java.util.regex.Pattern;

/**
 * The SQL that installs a schema, in which {@code @schema@} stands for its name. It starts from any part of the schema,
 * creates only what is missing, and so changes nothing when it runs again.
 */
final class PostgresInstallation {
    static final int VERSION = 1;

    /** A restore adds the five primary keys after all rows, and drops them first. */
    static final String HAS_KEYS = """
            (select count(*) = 5 from pg_catalog.pg_constraint k join pg_catalog.pg_class t on t.oid = k.conrelid
              where connamespace = to_regnamespace('@schema@') and contype = 'p' and relname in
                ('locker_schema', 'locker_epoch', 'locker_lock', 'locker_inbox', 'locker_session'))""";

    /** Checks for all objects of schema.sql. */
    static final String IS_COMPLETE = "(" + HAS_KEYS + """

            and exists (select from pg_catalog.pg_class
              where relnamespace = to_regnamespace('@schema@') and relname = 'locker_revision')
            and (select count(distinct proname) = 16 from pg_catalog.pg_proc
              where pronamespace = to_regnamespace('@schema@') and proname in ('locker_micros', 'locker_begin',
                'locker_take_turn', 'locker_refuse_standby', 'locker_renew_epoch', 'locker_present_epoch',
                'locker_draw', 'locker_tell', 'locker_read', 'locker_post', 'locker_swap', 'locker_names',
                'locker_open', 'locker_beat', 'locker_end', 'locker_bury')))""";

    /** Checks for anything that only an installation leaves. A guard may have its own objects in the same schema. */
    static final String HAS_REMAINS = """
            (exists (select from pg_catalog.pg_class where relnamespace = to_regnamespace('@schema@')
                and relname in ('locker_schema', 'locker_epoch', 'locker_lock', 'locker_revision'))
              or exists (select from pg_catalog.pg_proc where pronamespace = to_regnamespace('@schema@')
                and proname in ('locker_draw', 'locker_beat')))""";

    /** Checks for the settings of planner.sql. Replacing a function drops its settings, so each one counts. */
    static final String HAS_PLANNER_SETTINGS = """
            (select count(*) = 4 from pg_proc where pronamespace = to_regnamespace('@schema@')
              and proname in ('locker_read', 'locker_swap', 'locker_swap_uncontended', 'locker_splice')
              and 'enable_bitmapscan=off' = any (proconfig))""";

    /** Checks for the objects of signed.sql. Logical replication does not copy the key. */
    static final String HAS_SIGNED_WAKE_UPS = """
            (to_regclass('@schema@.locker_wake_key') is not null
              and to_regproc('@schema@.locker_tell_signed') is not null
              and not @keyless@)""".replace("@keyless@", PostgresNewEpoch.isUnused("locker_wake_key"));

    private static final String LOCK = """
            -- Waits for other installations. The lock on a table then refreshes the session's cache of the catalog.
            perform pg_advisory_xact_lock(hashtextextended('locker schema', 0));
            perform from pg_catalog.pg_namespace limit 1;
            """;

    private static final String CREATE_MISSING = """
            declare
              had_schema boolean := to_regnamespace('@schema@') is not null;
              had_remains boolean := @remains@;
              had_sequence boolean := to_regclass('@schema@.locker_revision') is not null;
              had_locks boolean := to_regclass('@schema@.locker_lock') is not null;
              keyless record;
              other text;
            begin
            -- An application's table that has one of Locker's names must not be altered or emptied.
            select name into other from (values ('locker_schema', 'one'), ('locker_epoch', 'timeline'),
                ('locker_lock', 'document'), ('locker_inbox', 'request'), ('locker_session', 'time_to_live'))
                t (name, own_column)
              where to_regclass('@schema@.' || name) is not null and not exists (select from pg_catalog.pg_attribute
                where attrelid = to_regclass('@schema@.' || name) and attname = own_column);
            if other is not null then
              raise duplicate_table using
                message = format('Another table named %s already exists; give Locker a schema of its own.', other);
            end if;

            if not had_schema then
              create schema @schema@;
            elsif to_regclass('@schema@.locker_schema') is not null then
              if exists (select from @schema@.locker_schema where version <> @version@) then
                raise 'The tables were created by another version of Locker; use that version, or another schema.';
              end if;
            end if;

            @required@
            -- A restore that was given up leaves tables without their keys.
            for keyless in select * from (values ('locker_schema', 'one'), ('locker_epoch', 'one'),
                ('locker_lock', 'name'), ('locker_inbox', 'name, id'), ('locker_session', 'id')) t (name, key)
                where not exists (select from pg_catalog.pg_constraint
                  where conrelid = to_regclass('@schema@.' || name) and contype = 'p') loop
              execute format('alter table @schema@.%s add primary key (%s)', keyless.name, keyless.key);
            end loop;

            -- The holders of lost locks learn of that loss when their sessions end.
            if not had_locks then
              delete from @schema@.locker_session;
            end if;

            if not exists (select from @schema@.locker_epoch) then
            @start@;
            elsif not had_sequence then
              -- The new sequence repeats the numbers of the lost one, so it needs a new epoch.
              update @schema@.locker_epoch set base = base + 1;
              perform nextval('@schema@.locker_revision');
            end if;

            @optional@
            end;
            """;

    /** Does for an administrator's script what {@link Publications#warn} does for a client. */
    private static final String WARN_OF_PUBLICATIONS = """

            -- Warns if the tables have joined a publication.
            declare
              names text;
            begin
              select string_agg(pubname, ', ' order by pubname) into names from pg_catalog.pg_publication_tables
                where '"' || schemaname || '"' = '@schema@' and tablename = 'locker_schema';
              if names is not null then
                raise warning $text$@advice@$text$, names;
              end if;
            exception when insufficient_privilege then null;
            end;
            """;

    private static final String SCRIPT = """
            -- Creates the missing tables and functions of Locker's PostgreSQL backend. It can be run again at any time.
            --
            -- This is one statement, so it takes effect as a whole. Its body is an ordinary string, in which each quote
            -- is doubled, because Spring and Liquibase would split a dollar-quoted one at its semicolons.
            do '
            begin
            @body@end';

            -- Privileges for a user other than the owner. Replace app_user with the user's name.
            -- grant usage on schema @schema@ to app_user;
            -- grant select, insert, update, delete on all tables in schema @schema@ to app_user;
            -- grant usage on all sequences in schema @schema@ to app_user;
            -- grant execute on all functions in schema @schema@ to app_user;
            """;

    /** The script would accept tables that exist, so the first command keeps the last one from emptying them. */
    private static final String ON_SUBSCRIBER = " | psql SUBSCRIBER -v ON_ERROR_STOP=1 -1"
            + " -c 'do $do$ begin assert to_regclass($$@schema@.locker_schema$$) is null,"
            + " $$The tables exist already.$$; end $do$' -f -"
            + " -c 'truncate @schema@.locker_schema, @schema@.locker_epoch;"
            + " alter sequence @schema@.locker_revision restart'";

    private PostgresInstallation() {}

    /** Returns the script for an administrator or a migration tool. */
    static String script(String schema) {
        String warning = WARN_OF_PUBLICATIONS.replace("@advice@", Publications.advice("[%]", onSubscriber(schema)));
        String body = LOCK + createMissing() + warning;
        return PostgresSchema.in(schema, SCRIPT.replace("@body@", body.replace("'", "''")));
    }

    /**
     * Returns the command that creates the tables without rows. It empties none that already exist. The unused sequence
     * reveals a later move to the subscriber.
     */
    static String onSubscriber(String schema) {
        return "locker schema --schema " + schema + PostgresSchema.in(schema, ON_SUBSCRIBER);
    }

    /** Returns a client's PL/pgSQL, which does nothing if another client has been faster. */
    static String unlessComplete() {
        return LOCK + "if not " + IS_COMPLETE + " then\n" + createMissing() + "end if;\n";
    }

    private static String createMissing() {
        String optional = missingIn("optional.sql")
                + unless(HAS_PLANNER_SETTINGS, resource("planner.sql"))
                + unless(HAS_SIGNED_WAKE_UPS, missingIn("signed.sql"))
                + resource("hosted.sql");
        return CREATE_MISSING
                .replace("@remains@", HAS_REMAINS)
                .replace("@version@", Integer.toString(VERSION))
                .replace("@start@", PostgresNewEpoch.START_NEW)
                .replace("@required@", missingIn("schema.sql"))
                .replace("@optional@", optional);
    }

    private static String unless(String condition, String statements) {
        return "if not " + condition + " then\n" + statements.strip() + "\nend if;\n\n";
    }

    /**
     * Returns a resource in which each definition is skipped if its object exists. Unlike {@code or replace}, that
     * needs no ownership, and leaves a function as its release has installed it.
     */
    private static String missingIn(String name) {
        Pattern relation = Pattern.compile("(?ms)^create (?:table|sequence) (?:if not exists )?(@schema@\\.\\w+).*?;$");
        Pattern function = Pattern.compile("(?ms)^create (?:or replace )?function (@schema@\\.\\w+).*?\\$\\$;$");
        String sql = relation.matcher(resource(name)).replaceAll("if to_regclass('$1') is null then\n$0\nend if;");
        return function.matcher(sql).replaceAll("if to_regproc('$1') is null then\n$0\nend if;");
    }

    static String resource(String name) {
        return ResourceText.read(name, PostgresInstallation.class.getResourceAsStream(name));
    }
}

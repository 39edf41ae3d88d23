package io.locker.cli.commands;

import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code locker schema}: the tables of an SQL backend, for somebody who may create them. */
@Command(
        name = "schema",
        description = "Prints the SQL that creates the tables of an SQL backend, for an administrator to run.")
final class SchemaCommand implements Callable<Integer> {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Option(
            names = {"--schema", "--prefix"},
            paramLabel = "NAME",
            description = "The schema, or on other databases than PostgreSQL the prefix (default: locker).")
    String schema = PostgresOptions.defaults().schema();

    @Option(
            names = {"--mysql", "--mariadb"},
            description = "Print the script for MySQL and MariaDB.")
    boolean mysql;

    @Option(names = "--spring", description = "Print the form for Spring's schema.sql, which differs only for MySQL.")
    boolean spring;

    @Option(
            names = "--jdbc",
            paramLabel = "DATABASE",
            description = "Print the script for jdbc: on sqlserver, oracle, db2, firebird, h2, hsqldb or derby.")
    @Nullable
    String jdbc;

    @Override
    public Integer call() {
        if (mysql && jdbc != null) {
            throw CommandException.usage("The options --mariadb and --jdbc exclude each other.");
        }
        try {
            Terminal.out().print(script());
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
        return ExitCode.OK;
    }

    private String script() {
        if (jdbc != null) {
            return JdbcOptions.defaults().withPrefix(schema).script(jdbc);
        }
        if (mysql) {
            MysqlOptions options = MysqlOptions.defaults().withPrefix(schema);
            return spring ? options.springScript() : options.script();
        }
        return PostgresOptions.defaults().withSchema(schema).script();
    }
}

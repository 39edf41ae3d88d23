package io.locker.cli.commands;

import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code locker schema}: the tables of a PostgreSQL or MySQL backend, for somebody who may make them. */
@Command(
        name = "schema",
        description = "Prints the SQL that creates the tables of postgresql: or mysql:, for an administrator to run.")
final class SchemaCommand implements Callable<Integer> {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Option(
            names = {"--schema", "--prefix"},
            paramLabel = "NAME",
            description = "The schema, or on MySQL the prefix (default: locker).")
    String schema = PostgresOptions.defaults().schema();

    @Option(
            names = {"--mysql", "--mariadb"},
            description = "Print the script for MySQL and MariaDB.")
    boolean mysql;

    @Override
    public Integer call() {
        try {
            Terminal.out()
                    .print(
                            mysql
                                    ? MysqlOptions.defaults().withPrefix(schema).script()
                                    : PostgresOptions.defaults()
                                            .withSchema(schema)
                                            .script());
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
        return ExitCode.OK;
    }
}

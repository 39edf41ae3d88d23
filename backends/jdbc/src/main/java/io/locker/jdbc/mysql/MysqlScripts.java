package io.locker.jdbc.mysql;

/**
 * The forms in which an administrator or a migration tool runs the statements of {@link MysqlSchema}. A procedure
 * contains semicolons, and each tool has its own way to keep it in one piece.
 *
 * <p>MySQL's script for Spring hides each procedure between two comments with a quotation mark. Another separator would
 * be plainer, but Spring Boot applies that setting to all scripts of the application.
 */
final class MysqlScripts {
    /** To all other tools, Liquibase's directives are comments. They hide the command {@code delimiter} from it. */
    private static final String WITH_DELIMITER = """
            -- liquibase formatted sql
            -- changeset locker:@prefix@ endDelimiter:\\$\\$ runOnChange:true
            -- ignoreLines:1
            delimiter $$

            @statements@
            -- ignoreLines:1
            delimiter ;
            """;

    private static final String FOR_SPRING = """
            -- For Spring's schema.sql. Spring takes the text between two quotation marks for a string, and so does not
            -- split a procedure at its semicolons. To the server, the lines with those marks are comments.

            """;

    private static final String GRANTS = """

            -- Privileges for a user that does not run this script. Replace app and app_user with your own names.
            -- grant select, insert, update, delete, execute on app.* to app_user;
            """;

    private MysqlScripts() {}

    /** Returns the script for the server's client, Flyway and Liquibase, which needs each delimiter on its own line. */
    static String withDelimiter(String prefix) {
        String statements = MysqlSchema.allDefinitions(prefix).replace("$$", "\n$$");
        return WITH_DELIMITER.replace("@prefix@", prefix).replace("@statements@", statements) + GRANTS;
    }

    /** Returns a script that needs no other separator, because that setting would apply to all scripts of a program. */
    static String forSpring(String prefix) {
        String statements = MysqlSchema.allDefinitions(prefix)
                .replaceAll("(?ms)^(create procedure .*?)\\$\\$", "# \"\n$1\n# \"\n;")
                .replace("$$", ";");
        return FOR_SPRING + statements + GRANTS;
    }
}

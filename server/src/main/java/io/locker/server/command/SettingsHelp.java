package io.locker.server.command;

/** The help text for the settings, on the command line and in the documentation. */
final class SettingsHelp {
    private static final int WIDTH = 30;

    private SettingsHelp() {}

    /** Returns the help for the command line. */
    static String text() {
        StringBuilder text = new StringBuilder("""
                Usage: locker server [--SETTING VALUE ...] [--config FILE]
                       locker server check [--SETTING VALUE ...] [--config FILE]
                       locker server restore BACKUP --cluster NAME [--SETTING VALUE ...] [--config FILE]

                Runs one node of the lock server. By default, it runs alone and serves only this machine.
                The command line overrides the environment, and the environment overrides the file.

                check exits as a node would that refuses its settings, their files, its data or its ports.
                restore creates a node's data for a new cluster, and exits. It reads a back-up (locker cluster backup)
                or the data directory of a stopped node.
                Example: locker server check --config /etc/locker/server.conf

                """);
        for (Setting setting : Setting.values()) {
            String head = "  --" + setting.key() + " " + setting.value();
            text.append(head)
                    .append(" ".repeat(Math.max(1, WIDTH - head.length())))
                    .append(setting.variable())
                    .append(setting.usual().isEmpty() ? "" : "  [" + setting.usual() + "]")
                    .append("\n      ")
                    .append(setting.meaning().replace("`", ""))
                    .append('\n');
        }
        return text.toString();
    }
}

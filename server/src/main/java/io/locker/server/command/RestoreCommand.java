package io.locker.server.command;

import io.locker.server.LockerServer;
import io.locker.server.ServerConfig;
import io.locker.server.log.LogException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The command {@code locker server restore FILE}, which creates the data of a new cluster's node from a back-up.
 *
 * <p>Instead of restoring on each machine, an operator can restore on one, and then add the others as new nodes, each
 * with the same {@code --cluster}.
 */
final class RestoreCommand {
    private RestoreCommand() {}

    /** Runs the command; the first argument is the file, and the others are the node's settings. */
    static int run(List<String> args, Map<String, String> environment, PrintStream out) {
        ServerConfig config;
        Path file;
        try {
            if (args.isEmpty() || args.getFirst().startsWith("--")) {
                throw new SettingException(
                        "A back-up file must be specified. Usage: locker server restore FILE --cluster NAME ...");
            }
            file = Path.of(args.getFirst());
            Settings settings = Settings.read(args.subList(1, args.size()), environment);
            ConsoleLogFormatter.begin(false);
            settings.required(Setting.CLUSTER);
            if (settings.isOn(Setting.JOIN)) {
                throw settings.refuse(
                        Setting.JOIN,
                        "A restore cannot use join, because a joining node gets its data from the cluster.");
            }
            config = new ServerConfigReader(settings, environment).config();
        } catch (SettingException e) {
            return ServerMain.end(ServerMain.MISCONFIGURED, e);
        }
        try {
            LockerServer.restore(file, config);
        } catch (LogException e) {
            return ServerMain.end(ServerMain.UNAVAILABLE, e);
        }
        out.println("restored " + config.self() + " data=" + config.data() + " cluster="
                + config.cluster().name());
        return 0;
    }
}

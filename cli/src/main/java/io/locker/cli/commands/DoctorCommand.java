package io.locker.cli.commands;

import io.locker.cli.doctor.Doctor;
import io.locker.cli.doctor.DoctorReport;
import io.locker.cli.support.Terminal;
import io.locker.internal.tls.UnenforcedTls;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code locker doctor}: checks whether a backend can keep Locker's guarantees. */
@Command(
        name = "doctor",
        description = "Checks a backend's settings, and tries a lock. Exits with 1 if it has findings.",
        footer = {"locker doctor --at redis://cache", "locker doctor --json --at postgresql://db/app"},
        sortOptions = false)
final class DoctorCommand implements Callable<Integer> {
    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Option(names = "--create", description = "Try a lock even if that creates Locker's tables, topics or files.")
    boolean create;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "The prefix of the scratch lock's name. Default: locker-doctor/.")
    String prefix = "locker-doctor/";

    @Override
    public Integer call() throws InterruptedException {
        // Each client of the run would repeat the warning.
        Set<String> warnings = ConcurrentHashMap.newKeySet();
        Logger tlsLog = Logger.getLogger(UnenforcedTls.LOGGER);
        tlsLog.setFilter(warning -> warnings.add(warning.getMessage()));
        DoctorReport report = new Doctor(where.at).run(LockNames.checked(prefix + UUID.randomUUID()), create);
        tlsLog.setFilter(null);
        if (json) {
            Terminal.out().println(report.json());
        } else {
            report.lines().forEach(Terminal.out()::println);
        }
        return report.exitCode();
    }
}

package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs one fault at a time and with a longer lease, because the master takes only a few writes a second. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class NisOutageTest extends OutageContract {
    private final List<String> accounts = new ArrayList<>();
    private final NisLaunchConfig master = NisLaunchConfig.master(accounts, List.of());
    private final Path secret;

    NisOutageTest(@TempDir Path folder) throws IOException {
        secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2));
        makeAccounts();
    }

    private void makeAccounts() {
        accounts.clear();
        accounts.addAll(NisAccounts.passwdLines(secret, 59_999, Instant.now()));
    }

    @Override
    protected ServerLaunchConfig server() {
        return master;
    }

    @Override
    protected Duration lease() {
        return Duration.ofSeconds(16);
    }

    /** Every request begins at ypserv, and only the connections to ypserv stay open. */
    @Override
    protected ProxiedAddress proxied(TestServer server) {
        FaultProxy proxy = new FaultProxy(master.ypservPort());
        return new ProxiedAddress(server.url() + "?secretFile=" + secret + "&ypservPort=" + proxy.port(), proxy);
    }

    /** Freezes yppasswdd, while ypserv still answers. */
    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        List<Long> writers = server.pids().stream()
                .filter(pid -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .filter(command -> command.endsWith("rpc.yppasswdd"))
                        .isPresent())
                .toList();
        assertThat(writers).as("the processes of yppasswdd").isNotEmpty();
        signal("-STOP", writers);
        return () -> signal("-CONT", writers);
    }

    /** A child of yppasswdd may have ended meanwhile, so the exit code does not count. */
    private static void signal(String signal, List<Long> pids) {
        pids.forEach(pid ->
                TestProcess.command("sh", "-c", "kill " + signal + " " + pid).run());
    }

    /** The empty master gets new accounts, as the manual asks. */
    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // an override that extends the inherited test
    protected void clientsRecoverFromAnEmptyRestart() throws ExecutionException {
        makeAccounts();
        super.clientsRecoverFromAnEmptyRestart();
    }

    /** The proxy covers only one of three ports. */
    @Override
    protected boolean acceptsAnyHostName() {
        return false;
    }

    @Override
    protected int callersDuringPause() {
        return 0;
    }
}

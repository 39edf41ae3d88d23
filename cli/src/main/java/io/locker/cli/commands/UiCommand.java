package io.locker.cli.commands;

import io.locker.cli.demo.SampleActivity;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.ui.model.Monitor;
import io.locker.ui.web.UiServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code locker ui}: serves the web page for any backend, until a signal ends it. */
@Command(name = "ui", description = "Serves a live web view of locks, waits and jobs.", sortOptions = false)
final class UiCommand implements Callable<Integer> {
    private static final Pattern LISTEN = Pattern.compile("(?:(\\[.+]|[^:]+):)?([0-9]{1,5})");

    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(
            names = "--listen",
            paramLabel = "[HOST:]PORT",
            description = "Where to listen; port 0 is any free port. Default: 127.0.0.1:7430.")
    String listen = "7430";

    @Option(names = "--allow-break", description = "Let viewers break locks.")
    boolean allowBreak;

    @Option(names = "--keep-observing", description = "Read the backend also while nobody views the page.")
    boolean keepObserving;

    @Option(names = "--demo", description = "Show sample activity in a temporary directory, and allow breaking.")
    boolean demo;

    @Override
    public Integer call() throws InterruptedException {
        InetSocketAddress address = address();
        if (demo) {
            startDemo();
        }
        // The JDK's server otherwise lets an unfinished request occupy a thread forever.
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
        System.setProperty("sun.net.httpserver.maxRspTime", "60");
        try (Monitor monitor = new Monitor(MonitorSources.locks(where))) {
            MonitorSources.check(monitor.source());
            serve(monitor, address);
        }
        return ExitCode.OK;
    }

    private void startDemo() throws InterruptedException {
        if (where.at != null) {
            throw CommandException.usage("--demo cannot be combined with --at, because it uses a temporary directory.");
        }
        where.at = SampleActivity.start();
        allowBreak = true;
    }

    private void serve(Monitor monitor, InetSocketAddress address) throws InterruptedException {
        try (UiServer server = demo
                ? UiServer.startDemo(monitor, address)
                : UiServer.start(monitor, MonitorSources.cluster(where), address, allowBreak)) {
            if (!address.getAddress().isLoopbackAddress()) {
                Terminal.say(
                        "The page and its token cross the network unencrypted; prefer an SSH tunnel. listen=" + listen);
            }
            Terminal.say("Serving the page until interrupted. place=" + where.shown() + " readOnly=" + !allowBreak);
            Terminal.out().println(server.loginUrl());
            Terminal.checkOutput();
            if (keepObserving) {
                monitor.keepObserving();
            }
            monitor.look(null); // reads while the browser starts, and by default closes the client if nobody comes
            new CountDownLatch(1).await();
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.UNAVAILABLE,
                    "Cannot listen on the address; choose another with --listen. listen=" + listen + " detail="
                            + e.getMessage());
        }
    }

    private InetSocketAddress address() {
        Matcher parts = LISTEN.matcher(listen);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
            throw CommandException.usage(
                    "--listen must be PORT or HOST:PORT, with a port up to 65535. listen=" + listen);
        }
        String host = parts.group(1) == null ? "127.0.0.1" : parts.group(1);
        InetSocketAddress address = new InetSocketAddress(host, Integer.parseInt(parts.group(2)));
        if (address.isUnresolved()) {
            throw CommandException.usage("The host of --listen is unknown. listen=" + listen);
        }
        return address;
    }
}

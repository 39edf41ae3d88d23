package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockException;
import io.locker.cli.run.RunCommand;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.FailureReporter;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The command that the launcher runs once for each kind of backend, so that later starts are fast. It loads their
 * classes by running a command under a lock and listing the locks: on a file, or by trying to reach a server.
 *
 * <p>The training has no real server, because that would hardly shorten later starts.
 */
@Command(name = "train", hidden = true)
final class ClassCacheTrainingCommand implements Callable<Integer> {
    private static final Duration IN_VAIN = Duration.ofMillis(300);

    /** Each address is complete, so that no client looks for the user's own cluster, account or credentials. */
    private static final Map<String, String> STORE_ADDRESSES = Map.of(
            "redis", "redis://SERVER",
            "zookeeper", "zookeeper://SERVER",
            "etcd", "etcd://SERVER",
            "mysql", "mysql://SERVER/training",
            "kubernetes", "kubernetes://SERVER/training",
            "mongodb", "mongodb://SERVER",
            "dynamodb", "dynamodb://training:training@training?region=us-east-1&endpoint=http://SERVER");

    @Parameters(index = "0", paramLabel = "DIRECTORY")
    String directory = "";

    /** The backend whose libraries are on the class path; {@code file} for none. */
    @Parameters(index = "1", paramLabel = "KIND")
    String kind = "";

    @Override
    public Integer call() throws InterruptedException, IOException {
        keepSqlite();
        System.setProperty("aws.disableEc2Metadata", "true");
        if (kind.equals("kafka") || kind.equals("rabbitmq")) {
            openInVain(kind + "://127.0.0.1:1");
            // The log in memory loads the classes that all logs share.
            trainAt("memory-log:training");
        } else if (STORE_ADDRESSES.containsKey(kind)) {
            try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                HostPort server = new HostPort(silent.getInetAddress().getHostAddress(), silent.getLocalPort());
                openInVain(STORE_ADDRESSES.get(kind).replace("SERVER", server.toString()));
            }
            // The store in a file loads the classes that all stores share.
            trainAt("file:" + directory + "/locks");
        } else if (kind.equals("jdbc")) {
            trainAt("jdbc:h2:" + directory + "/locks");
        } else if (kind.equals("locker")) {
            trainAt("locker://127.0.0.1:1");
        } else {
            trainAt("file:" + directory + "/locks");
        }
        return ExitCode.OK;
    }

    /** Loads a client's classes. No server answers, so a short timeout keeps the client from waiting for one. */
    private static void openInVain(String at) {
        LockerOptions options = LockerOptions.defaults().withRequestTimeout(IN_VAIN);
        try {
            // An API server always needs a token.
            (at.startsWith("kubernetes:") ? Locker.open(at, options, () -> "training") : Locker.open(at, options))
                    .close();
        } catch (LockException e) {
            // The classes have been loaded.
        }
    }

    /** Runs the usual commands. A failure only leaves classes out of the cache, which a later start loads as usual. */
    private static void trainAt(String at) throws InterruptedException {
        FailureReporter.guard(
                () -> RunCommand.run(List.of("--at", at, "--no-wait", "--history", "training", "--", "true")));
        LockerCommand.run("ls", "--json", "--at", at);
        LockerCommand.run("show", "--at", at, "training");
    }

    /** Unpacks SQLite's native library, where each start would have to unpack it anew. */
    private void keepSqlite() throws IOException {
        String file = LibraryLoaderUtil.getNativeLibName();
        String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + file;
        try (InputStream library = SQLiteJDBCLoader.class.getResourceAsStream(resource)) {
            if (library != null) {
                Files.copy(library, Path.of(directory, file), StandardCopyOption.REPLACE_EXISTING);
                System.setProperty("org.sqlite.lib.path", directory);
                System.setProperty("org.sqlite.tmpdir", directory);
            }
        }
    }
}

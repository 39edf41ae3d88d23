package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Removes the record that was being written when the machine lost power. That record is the last one, because each is
 * forced to disk before the next begins, and it was never acknowledged. The disk may hold any remnant of it: a part,
 * pages of zeros, or earlier contents.
 *
 * <p>RocksDB refuses a wrong checksum in the last record as in any other, and silently drops everything after zeros or
 * an excessive length. The files are therefore checked before RocksDB opens them.
 */
public final class TornRecordRepair {
    private static final System.Logger LOG = System.getLogger(TornRecordRepair.class.getName());
    private static final String ENDING = ".log";

    private TornRecordRepair() {}

    /**
     * Truncates the last record if it is incomplete.
     *
     * @param directory where RocksDB keeps its files; may be missing
     * @throws LogException if a record is damaged and another one follows, so that it may have been acknowledged
     */
    public static void cutOff(Path directory) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try {
            Map<Path, RocksWalReader> torn = new LinkedHashMap<>();
            for (Path file : files(directory)) {
                RocksWalReader read = RocksWalReader.read(file);
                if (read.goesOn() || (!torn.isEmpty() && read.sound() > 0)) {
                    torn.putIfAbsent(file, read);
                    throw damaged(torn);
                }
                if (read.torn() > 0) {
                    torn.put(file, read);
                }
            }
            for (Map.Entry<Path, RocksWalReader> each : torn.entrySet()) {
                cut(each.getKey(), each.getValue());
            }
        } catch (IOException e) {
            throw new LogException("The log cannot be read. directory=" + directory + " why=\"" + e + "\"", e);
        }
    }

    private static LogException damaged(Map<Path, RocksWalReader> torn) {
        Map.Entry<Path, RocksWalReader> first = torn.entrySet().iterator().next();
        return new LogException(
                "The log is damaged before its end, so confirmed entries may be lost. file=" + first.getKey()
                        + " position=" + first.getValue().sound(),
                null);
    }

    /** Returns the files in the order in which they were written, which is the numeric order of their names. */
    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> names = Files.list(directory)) {
            List<Path> files = new ArrayList<>(
                    names.filter(file -> String.valueOf(file.getFileName()).matches("[0-9]+\\" + ENDING))
                            .toList());
            files.sort(Comparator.comparingLong(TornRecordRepair::number));
            return files;
        }
    }

    private static long number(Path file) {
        String name = String.valueOf(file.getFileName());
        return Long.parseLong(name.substring(0, name.length() - ENDING.length()));
    }

    private static void cut(Path file, RocksWalReader read) throws IOException {
        LOG.log(
                Level.WARNING,
                "Discarding the last record of the log, which is incomplete and was never confirmed. file=" + file
                        + " position=" + read.sound() + " bytes=" + read.torn());
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(read.sound());
            channel.force(true);
        }
    }
}

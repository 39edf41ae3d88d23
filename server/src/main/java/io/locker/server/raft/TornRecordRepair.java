package io.locker.server.raft;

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
 * The record that was being written when the machine lost its power. It is the last one, since each is on the disk
 * before the next one is begun, and was confirmed to nobody. What the disk has of it can be anything: a part, zeros in
 * the place of some pages, or what stood there before.
 *
 * <p>RocksDB refuses a checksum that is wrong in the last record as it does anywhere else, and where it finds zeros or
 * a length that is too great it leaves out whatever follows without a word. So the files are looked at before it does.
 */
final class TornRecordRepair {
    private static final System.Logger LOG = System.getLogger(TornRecordRepair.class.getName());
    private static final String ENDING = ".log";

    private TornRecordRepair() {}

    /**
     * Cuts off the last record if it is not whole.
     *
     * @param directory where RocksDB keeps its files; may be missing
     * @throws LogException if a record is damaged and another one follows, so that it may have been confirmed
     */
    static void cutOff(Path directory) {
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

    /** In the order in which they were written: their names are numbers. */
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

package io.locker.testkit.resource;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * A register in shared memory that stores the greatest token seen so far. Unlike a {@link FencedFile} it takes no lock,
 * so a process may be frozen at any moment, and it keeps up with a million holds a second.
 */
public final class MappedTokenRegister {
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final ByteBuffer memory;

    /**
     * Maps a file into memory, and creates it if it is missing.
     *
     * @param file the file, which must be the same for all processes
     */
    public MappedTokenRegister(Path file) {
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
            memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the greatest token so far.
     *
     * @return the greatest token, or 0 if none has been stored
     */
    public long greatest() {
        return (long) LONGS.getVolatile(memory, 0);
    }

    /**
     * Stores a token if it is greater than all previous tokens.
     *
     * @param token the token of a hold
     * @return true if the token was greater
     */
    public boolean raiseTo(long token) {
        for (long before = greatest(); before < token; before = greatest()) {
            if (LONGS.compareAndSet(memory, 0, before, token)) {
                return true;
            }
        }
        return false;
    }
}

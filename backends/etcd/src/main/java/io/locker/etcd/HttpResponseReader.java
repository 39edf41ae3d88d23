package io.locker.etcd;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Locale;

/** Reads one HTTP/1.1 response. Throws IOException if it is malformed or ends early. */
final class HttpResponseReader {
    private static final int MAX_LINE = 8_192;
    private static final int MAX_FIELDS = 200;
    private static final int BUFFER = 8_192;
    private static final int OK = 200;

    private final InputStream in;
    private long contentLength = -1;
    private boolean chunked;
    private boolean keepAlive;

    HttpResponseReader(InputStream in) {
        this.in = in;
    }

    /** Copies the body as it arrives, and returns the status at its end. */
    int read(OutputStream body) throws IOException {
        int status;
        do {
            status = readStatusLine();
            readFields();
        } while (status < OK);
        if (chunked) {
            copyChunks(body);
        } else if (contentLength >= 0) {
            copy(contentLength, body);
        } else {
            keepAlive = false;
            in.transferTo(body);
        }
        return status;
    }

    /** Whether the connection takes another request after this response. */
    boolean keepAlive() {
        return keepAlive;
    }

    private int readStatusLine() throws IOException {
        String[] words = readLine().split(" ", 3);
        if (words.length < 2 || !words[0].startsWith("HTTP/1.") || words[1].length() != 3) {
            throw new ProtocolException("The response is not HTTP/1.");
        }
        keepAlive = words[0].equals("HTTP/1.1");
        return (int) number(words[1], 10);
    }

    private void readFields() throws IOException {
        for (int count = 0; count <= MAX_FIELDS; count++) {
            String line = readLine().toLowerCase(Locale.ROOT);
            if (line.isEmpty()) {
                return;
            }
            int afterName = line.indexOf(':') + 1;
            String value = line.substring(afterName);
            switch (line.substring(0, afterName)) {
                case "content-length:" -> contentLength = number(value, 10);
                case "transfer-encoding:" -> chunked = value.contains("chunked");
                case "connection:" -> keepAlive &= !value.contains("close");
                default -> {}
            }
        }
        throw new ProtocolException("The response has too many header fields. limit=" + MAX_FIELDS);
    }

    private void copyChunks(OutputStream body) throws IOException {
        for (long size = readChunkSize(); size > 0; size = readChunkSize()) {
            copy(size, body);
            if (!readLine().isEmpty()) {
                throw new ProtocolException("A chunk of the response is longer than announced.");
            }
        }
        readFields(); // the trailer
    }

    private long readChunkSize() throws IOException {
        return number(readLine().split(";", 2)[0], 16);
    }

    private void copy(long bytes, OutputStream body) throws IOException {
        byte[] buffer = new byte[(int) Math.min(bytes, BUFFER)];
        for (long left = bytes; left > 0; ) {
            int read = requireMore(in.read(buffer, 0, (int) Math.min(left, buffer.length)));
            body.write(buffer, 0, read);
            left -= read;
        }
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = requireMore(in.read()); next != '\n'; next = requireMore(in.read())) {
            if (line.append((char) next).length() > MAX_LINE) {
                throw new ProtocolException("A line of the response is too long. limit=" + MAX_LINE);
            }
        }
        return line.toString().stripTrailing();
    }

    private static int requireMore(int read) throws EOFException {
        if (read < 0) {
            throw new EOFException("The connection ended before the response did.");
        }
        return read;
    }

    private static long number(String text, int radix) throws ProtocolException {
        try {
            return Integer.toUnsignedLong(Integer.parseUnsignedInt(text.strip(), radix));
        } catch (NumberFormatException e) {
            throw new ProtocolException("A status or length in the response is not a number.");
        }
    }
}

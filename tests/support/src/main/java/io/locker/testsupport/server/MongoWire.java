package io.locker.testsupport.server;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** As much of MongoDB's protocol as starting a server needs, so that the tests of other modules get no driver. */
final class MongoWire {
    private static final int OP_MSG = 2013;
    private static final int MAX_REQUEST_BYTES = 4_096;

    private MongoWire() {}

    /** Runs a command in the database {@code admin}, and returns the response's bytes; empty if there is none. */
    static String run(int port, String command, Object argument, Duration timeout) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put(command, argument);
        body.put("$db", "admin");
        ByteBuffer request = ByteBuffer.allocate(MAX_REQUEST_BYTES).order(LITTLE_ENDIAN);
        // The length, the request's id, the id that it answers, the operation, flags, and the kind of section.
        request.putInt(0).putInt(1).putInt(0).putInt(OP_MSG).putInt(0).put((byte) 0);
        putDocument(request, body);
        request.putInt(0, request.position());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(request.array(), 0, request.position());
            DataInputStream response = new DataInputStream(socket.getInputStream());
            int length = Integer.reverseBytes(response.readInt());
            return new String(response.readNBytes(length - Integer.BYTES), ISO_8859_1);
        } catch (IOException notYet) {
            return "";
        }
    }

    /** Returns whether a response has a Boolean field of this name that is true. */
    static boolean isTrue(String response, String field) {
        return response.contains("\b" + field + "\0\1");
    }

    private static void putDocument(ByteBuffer out, Map<?, ?> fields) {
        int start = out.position();
        out.putInt(0);
        fields.forEach((name, value) -> putField(out, name + "\0", value));
        out.put((byte) 0).putInt(start, out.position() - start);
    }

    private static void putField(ByteBuffer out, String name, Object value) {
        switch (value) {
            case Integer number -> out.put((byte) 16).put(bytes(name)).putInt(number);
            case String text ->
                out.put((byte) 2).put(bytes(name)).putInt(text.length() + 1).put(bytes(text + "\0"));
            case List<?> list -> {
                Map<Integer, Object> elements = new LinkedHashMap<>();
                list.forEach(element -> elements.put(elements.size(), element));
                putDocument(out.put((byte) 4).put(bytes(name)), elements);
            }
            default -> putDocument(out.put((byte) 3).put(bytes(name)), (Map<?, ?>) value);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}

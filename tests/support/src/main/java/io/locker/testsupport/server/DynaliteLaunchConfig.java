package io.locker.testsupport.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The launch configuration of dynalite, which stands in for DynamoDB. It checks no credentials, and has no
 * transactions. A server that is ready has the table {@link #TABLE}.
 *
 * <p>Each address has a loopback endpoint, a region and dummy credentials, so the AWS SDK looks up none of them. This
 * class also turns off the SDK's metadata look-up in this process.
 */
public final class DynaliteLaunchConfig implements ServerLaunchConfig {
    /** A server that keeps its data when its process is killed. */
    public static final DynaliteLaunchConfig PLAIN = new DynaliteLaunchConfig();

    /** The table for locks. */
    public static final String TABLE = "locker";

    private static final int PATIENCE_MILLIS = 5_000;
    private static final String CREATE_TABLE = """
            {"TableName": "%s", "BillingMode": "PAY_PER_REQUEST",
             "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}, {"AttributeName": "sk", "KeyType": "RANGE"}],
             "AttributeDefinitions": [
               {"AttributeName": "pk", "AttributeType": "S"}, {"AttributeName": "sk", "AttributeType": "S"}]}
            """.formatted(TABLE);

    static {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    private DynaliteLaunchConfig() {}

    @Override
    public String name() {
        return "dynalite";
    }

    @Override
    public List<String> programs() {
        return List.of("dynalite", "/opt/locker-test/dynalite/node_modules/.bin/dynalite");
    }

    /** Returns no command, because dynalite would start a server instead of printing its version. */
    @Override
    public List<String> version(Path program) {
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return List.of(
                instance.program().toString(),
                "--host=127.0.0.1",
                "--port=" + instance.port(),
                "--path=" + instance.directory().resolve("data"),
                "--createTableMs=0",
                "--deleteTableMs=0");
    }

    @Override
    public String url(int port) {
        return address(port, TABLE);
    }

    /**
     * Returns the address of a table on a local server.
     *
     * @param port the server's port on the loopback address
     * @param path the table, optionally followed by a slash and a namespace
     * @return the address, to which the caller may append parameters with {@code &}
     */
    public static String address(int port, String path) {
        return "dynamodb://dummy:dummy@" + path + "?region=us-east-1&endpoint=http://127.0.0.1:" + port;
    }

    /** Creates the table if it is missing, and returns whether it is active. */
    @Override
    public boolean isReady(int port) {
        try {
            call(port, "CreateTable", CREATE_TABLE);
            return call(port, "DescribeTable", "{\"TableName\": \"" + TABLE + "\"}")
                    .contains("\"ACTIVE\"");
        } catch (IOException notYet) {
            return false;
        }
    }

    /**
     * Reads the table for locks without the SDK.
     *
     * @param port the server's port
     * @return the first megabyte of its items, in JSON
     * @throws IOException if the server does not respond
     */
    public static String scan(int port) throws IOException {
        return call(port, "Scan", "{\"TableName\": \"" + TABLE + "\"}");
    }

    /** Returns the body of the response, or an empty string if the server refuses the request. */
    private static String call(int port, String operation, String body) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port).toURL().openConnection();
        try {
            request.setConnectTimeout(PATIENCE_MILLIS);
            request.setReadTimeout(PATIENCE_MILLIS);
            request.setRequestProperty("Content-Type", "application/x-amz-json-1.0");
            request.setRequestProperty("X-Amz-Target", "DynamoDB_20120810." + operation);
            request.setRequestProperty("X-Amz-Date", "20260101T000000Z");
            request.setRequestProperty("Authorization", "AWS4-HMAC-SHA256 Credential=a, Signature=b, SignedHeaders=c");
            request.setDoOutput(true);
            request.getOutputStream().write(body.getBytes(UTF_8));
            return request.getResponseCode() == HttpURLConnection.HTTP_OK
                    ? new String(request.getInputStream().readAllBytes(), UTF_8)
                    : "";
        } finally {
            request.disconnect();
        }
    }
}

package io.locker.server.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Installs what a Node.js client needs in a separate directory: the packages that npm would install, and the schema.
 */
final class NodeJsPackages {
    /** The artifacts that contain the packages, and their npm names. */
    private static final Map<String, String> PACKAGES = Map.of(
            "grpc__grpc-js", "@grpc/grpc-js",
            "grpc__proto-loader", "@grpc/proto-loader",
            "lodash.camelcase", "lodash.camelcase",
            "long", "long",
            "protobufjs", "protobufjs");

    /**
     * Some parts of protobufjs are not available as artifacts. Its bundle has them all, but must be given Node's
     * modules.
     */
    private static final String WHOLE_PROTOBUFJS = """
            const protobuf = require("./dist/protobuf.js");
            protobuf.util.fs = require("fs");
            protobuf.util.Buffer = Buffer;
            protobuf.util.Long = require("long");
            protobuf.configure();
            module.exports = protobuf;
            """;

    private NodeJsPackages() {}

    /** Installs everything in a directory. */
    static void install(Path directory) throws IOException {
        for (Map.Entry<String, String> each : PACKAGES.entrySet()) {
            unpack(each.getKey(), directory.resolve("node_modules").resolve(each.getValue()));
        }
        Files.writeString(directory.resolve("node_modules/protobufjs/index.js"), WHOLE_PROTOBUFJS);
        try (InputStream schema = NodeJsPackages.class.getResourceAsStream("/locker/v1/locker.proto")) {
            Files.copy(Objects.requireNonNull(schema, "the published schema"), directory.resolve("locker.proto"));
        }
    }

    private static void unpack(String artifact, Path to) throws IOException {
        String root = "META-INF/resources/webjars/" + artifact + "/";
        URL found = Objects.requireNonNull(NodeJsPackages.class.getClassLoader().getResource(root), root);
        try (JarFile jar = new JarFile(Path.of(((JarURLConnection) found.openConnection())
                        .getJarFileURL()
                        .getPath())
                .toFile())) {
            for (JarEntry entry :
                    jar.stream().filter(each -> !each.isDirectory()).toList()) {
                if (entry.getName().startsWith(root)) {
                    // The first segment of the remaining path is the version.
                    String relativePath = entry.getName().substring(root.length());
                    Path file = to.resolve(relativePath.substring(relativePath.indexOf('/') + 1))
                            .normalize();
                    Files.createDirectories(Objects.requireNonNull(file.getParent()));
                    try (InputStream in = jar.getInputStream(entry)) {
                        Files.copy(in, file);
                    }
                }
            }
        }
    }
}

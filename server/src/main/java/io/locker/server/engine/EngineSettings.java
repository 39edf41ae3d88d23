package io.locker.server.engine;

import java.time.Duration;

/**
 * The settings of a node's engine.
 *
 * @param node the node's name, which is its peer address
 * @param signature the text that identifies the node's entries, from which other nodes learn its client addresses;
 *     without spaces
 * @param handOver how long the node waits for a new leader when it is closed
 */
public record EngineSettings(String node, String signature, ServerLimits limits, Duration handOver) {}

/** The Kafka backend: each log is a partition of a topic, and a second topic holds the snapshots. */
@NullMarked
package io.locker.kafka;

import org.jspecify.annotations.NullMarked;

package io.locker.redis;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;

/** A request: the name of a command, and its arguments. */
final class RedisRequest {
    private final CommandName command;
    private final CommandArgs<byte[], byte[]> arguments = new CommandArgs<>(ByteArrayCodec.INSTANCE);

    RedisRequest(String command, String... more) {
        this.command = new CommandName(command);
        for (String part : more) {
            add(part);
        }
    }

    RedisRequest add(String part) {
        return add(RedisKeys.bytes(part));
    }

    RedisRequest add(long part) {
        arguments.add(part);
        return this;
    }

    RedisRequest add(byte[] part) {
        arguments.add(part);
        return this;
    }

    ProtocolKeyword command() {
        return command;
    }

    CommandArgs<byte[], byte[]> arguments() {
        return arguments;
    }

    /**
     * The name of a command.
     *
     * @param text the name in upper case
     */
    private record CommandName(String text) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return RedisKeys.bytes(text);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}

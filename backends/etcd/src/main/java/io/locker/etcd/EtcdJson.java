package io.locker.etcd;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;

/**
 * Converts the messages of {@code etcd.proto} to and from the JSON of etcd's gateway.
 *
 * <p>This class uses the Gson and Netty that come with gRPC. Protobuf's {@code JsonFormat} would be another jar whose
 * version must match.
 */
final class EtcdJson {
    private EtcdJson() {}

    /** Returns the JSON for a request. */
    static JsonObject write(Message message) {
        JsonObject json = new JsonObject();
        message.getAllFields().forEach((field, value) -> json.add(name(field), writeValue(value)));
        return json;
    }

    private static JsonElement writeValue(Object value) {
        return switch (value) {
            case List<?> values -> {
                JsonArray array = new JsonArray();
                values.forEach(element -> array.add(writeValue(element)));
                yield array;
            }
            case Message message -> write(message);
            case ByteString bytes -> new JsonPrimitive(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case Boolean flag -> new JsonPrimitive(flag);
            // The gateway takes 64-bit numbers and constants as strings.
            default -> new JsonPrimitive(value.toString());
        };
    }

    /**
     * Fills a response from its JSON, and ignores unknown fields.
     *
     * @throws RuntimeException if a field has the wrong type
     */
    static Message read(JsonObject json, Message.Builder message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            JsonElement value = json.get(name(field));
            if (value == null || value.isJsonNull()) {
                continue;
            }
            if (field.isRepeated()) {
                for (JsonElement element : value.getAsJsonArray()) {
                    message.addRepeatedField(field, readValue(element, field, message));
                }
            } else {
                message.setField(field, readValue(value, field, message));
            }
        }
        return message.build();
    }

    private static Object readValue(JsonElement value, FieldDescriptor field, Message.Builder parent) {
        return switch (field.getType()) {
            case MESSAGE -> read(value.getAsJsonObject(), parent.newBuilderForField(field));
            case BYTES -> ByteString.copyFrom(Base64.getDecoder().decode(value.getAsString()));
            case INT64 -> Long.parseLong(value.getAsString());
            case UINT64 -> Long.parseUnsignedLong(value.getAsString());
            case BOOL -> value.getAsBoolean();
            default -> value.getAsString();
        };
    }

    private static String name(FieldDescriptor field) {
        return field.toProto().hasJsonName() ? field.getJsonName() : field.getName();
    }
}

package io.locker.server.http.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.locker.ui.text.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Static methods for reading and writing JSON. A request is one flat object; a response consists of maps, lists and
 * plain values.
 */
public final class Json {
    /** Stands for null, which many encoders write for a field that is not set. */
    static final Object ABSENT = new Object();

    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(2)
                    .maxNumberLength(20)
                    .maxNameLength(100)
                    .build())
            .build();

    private Json() {}

    /** A JSON object that keeps the order of its fields, and omits absent values. */
    public static final class Fields {
        private final Map<String, Object> fields = new LinkedHashMap<>();

        public Fields put(String key, @Nullable Object value) {
            if (value != null) {
                fields.put(key, value);
            }
            return this;
        }

        public Map<String, Object> done() {
            return fields;
        }
    }

    /** Writes an object. */
    public static byte[] bytes(Map<String, ?> object) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        try (JsonGenerator generator = FACTORY.createGenerator(out)) {
            JsonObject.write(generator, object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Writes an object as text on one line. */
    public static String text(Map<String, ?> object) {
        return new String(bytes(object), StandardCharsets.UTF_8);
    }

    /** Parses one flat object of strings, integers and booleans. A null field has the value {@link #ABSENT}. */
    public static Map<String, Object> read(String text) {
        try (JsonParser in = FACTORY.createParser(text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw Problem.malformed("The body is not a JSON object.").refused();
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            while (in.nextToken() != JsonToken.END_OBJECT) {
                String key = in.currentName();
                Object value = value(key, in);
                fields.put(key, value);
            }
            if (in.nextToken() != null) {
                throw Problem.malformed("The body has data after the JSON object.")
                        .refused();
            }
            return fields;
        } catch (JsonProcessingException e) {
            String where = e.getLocation() == null
                    ? ""
                    : " line=" + e.getLocation().getLineNr() + " column="
                            + e.getLocation().getColumnNr();
            String why = String.valueOf(e.getOriginalMessage()).split("\n", 2)[0];
            throw Problem.malformed("The body is not valid JSON." + where + " why=\"" + why + "\"")
                    .refused();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object value(String key, JsonParser in) throws IOException {
        JsonToken token = in.nextToken();
        if (token == JsonToken.VALUE_NULL) {
            return ABSENT;
        }
        if (token == JsonToken.VALUE_STRING) {
            return in.getText();
        }
        if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
            return token == JsonToken.VALUE_TRUE;
        }
        if (token == JsonToken.VALUE_NUMBER_INT && in.getNumberType() == JsonParser.NumberType.INT) {
            return in.getIntValue();
        }
        throw Problem.malformed("A field must be a string, a 32-bit integer or a boolean. field=" + key)
                .refused();
    }
}

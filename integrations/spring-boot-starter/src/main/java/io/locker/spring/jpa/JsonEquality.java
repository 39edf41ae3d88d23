package io.locker.spring.jpa;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;

/** Compares JSON texts with the application's JSON library, because a database may store them in another notation. */
final class JsonEquality {
    private static final JsonParser PARSER = JsonParserFactory.getJsonParser();

    private JsonEquality() {}

    /** Without Jackson or Gson, Spring Boot has only a parser that misreads escapes and numbers. */
    static boolean isAvailable() {
        return !(PARSER instanceof BasicJsonParser);
    }

    static boolean test(String one, String other) {
        try {
            return isAvailable() && Objects.equals(parse(one), parse(other));
        } catch (IllegalArgumentException notJson) {
            return false;
        }
    }

    /** The parser reads only lists and maps. */
    private static @Nullable Object parse(String text) {
        return withPlainNumbers(PARSER.parseList("[" + text + "]"));
    }

    /** Makes {@code 1e2} equal to {@code 100}. */
    private static @Nullable Object withPlainNumbers(@Nullable Object value) {
        if (value instanceof Map<?, ?> members) {
            Map<Object, @Nullable Object> plain = new HashMap<>();
            members.forEach((key, member) -> plain.put(key, withPlainNumbers(member)));
            return plain;
        }
        if (value instanceof List<?> elements) {
            return elements.stream().map(JsonEquality::withPlainNumbers).toList();
        }
        return value instanceof Number ? new BigDecimal(value.toString()).stripTrailingZeros() : value;
    }
}

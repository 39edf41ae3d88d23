package io.locker.kubernetes;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A part of a JSON or YAML document. A part that is missing or has another type reads as empty. */
final class Node {
    private static final String MERGE = "<<";

    private final @Nullable Object value;

    Node(@Nullable Object value) {
        this.value = value;
    }

    /** Parses JSON. Other text, such as a proxy's error page, gives an empty node. */
    static Node ofJson(String text) {
        try {
            return new Node(JsonParser.object().from(text));
        } catch (JsonParserException | StackOverflowError notJson) {
            return new Node(null);
        }
    }

    Node get(String... path) {
        Object part = value;
        for (String name : path) {
            part = part instanceof Map<?, ?> map ? member(map, name) : null;
        }
        return new Node(part);
    }

    /** Also searches what YAML's {@code <<} merges in. The parser's own merging never ends if a map merges itself. */
    private static @Nullable Object member(Map<?, ?> map, String name) {
        if (!map.containsKey(MERGE)) {
            return map.get(name);
        }
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<@Nullable Object> sources = new ArrayList<>();
        sources.add(map);
        while (!sources.isEmpty()) {
            Object source = sources.remove(0);
            if (source instanceof Map<?, ?> merged && seen.add(merged)) {
                if (merged.containsKey(name)) {
                    return merged.get(name);
                }
                sources.add(0, merged.get(MERGE));
            } else if (source instanceof List<?> several && seen.add(several)) {
                sources.addAll(0, several);
            }
        }
        return null;
    }

    Optional<Object> value() {
        return Optional.ofNullable(value);
    }

    boolean has(String name) {
        return get(name).value != null;
    }

    String text(String... path) {
        Object part = get(path).value;
        return part == null || part instanceof Map || part instanceof List ? "" : part.toString();
    }

    List<Node> list(String name) {
        return get(name).value instanceof List<?> list
                ? list.stream().map(Node::new).toList()
                : List.of();
    }
}

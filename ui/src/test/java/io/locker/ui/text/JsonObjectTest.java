package io.locker.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonObjectTest {
    @Test
    void eachTypeHasItsJsonForm() {
        JsonObject json = new JsonObject()
                .put("none", Optional.empty())
                .put("list", List.of(1, 2.5, true, Duration.ofSeconds(1), Thread.State.NEW))
                .put("nested", new JsonObject().put("map", Map.of(7, Double.NaN)));

        assertThat(json).hasToString("""
                {"none":null,"list":[1,2.5,true,1000,"new"],"nested":{"map":{"7":"NaN"}}}""");
    }

    @Test
    void whatCouldControlATerminalIsEscaped() {
        String lock = Character.toString(0x1f512);
        String text = new String(new int[] {'"', '\\', '\n', 0x1b, 0x7f, 0x202e, 0xe0001, 0xd800}, 0, 8);

        assertThat(new JsonObject().put("a", text + lock))
                .hasToString("{\"a\":\"\\\"\\\\\\u000a\\u001b\\u007f\\u202e\\udb40\\udc01\\ud800" + lock + "\"}");
    }
}

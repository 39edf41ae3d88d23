package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SettingsHelpTest {

    @Test
    void theHelpListsEverySetting() {
        for (Setting setting : Setting.values()) {
            assertThat(SettingsHelp.text()).contains("--" + setting.key() + " ").contains(setting.variable());
        }
    }
}

package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessRulesTest {
    private static UserPermissions rights(String user, String text) {
        return AccessRules.parse(text).of(new Principal(user));
    }

    @ParameterizedTest
    @CsvSource({
        "a,     a,      true",
        "a,     ab,     false",
        "a*,    a,      true",
        "a*,    ab,     true",
        "a*,    A,      false",
        "a/*,   a,      false",
        "a/*,   a/,     true",
        "a/*,   a/b/c,  true",
        "*,     a,      true",
        "*,     \uD83D\uDE00, true",
        "\u00e9*, \u00e9a, true",
        "\u00e9*, e\u0301a, false",
        "my job*, my jobs, true",
        "my *,  my,     false",
        "# x,   # x,    true"
    })
    void aRuleMatchesOneNameOrWithAStarAPrefix(String names, String name, boolean allowed) {
        assertThat(rights("ann", "allow ann acquire " + names).may(Permission.ACQUIRE, name))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            \u201corders\u201d   | quotation marks
            \u2018orders/\u2019* | quotation marks
            \u201eorders\u201c   | quotation marks
            \u00aborders\u00bb   | quotation marks
            "orders/"*           | quotation marks
            cafe\u0301/*         | decomposed accents
            """)
    void aNameThatOnlyLooksLikeTheIntendedOneLoadsWithAWarning(String names, String warning) {
        assertThat(warningsOf("# The team.\nallow ann acquire " + names))
                .singleElement()
                .asString()
                .contains(warning, "line=2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"caf\u00e9/*", "o'brien", "\u6ce8\u6587/*", "orders/* # the \u201cnew\u201d cafe\u0301"})
    void anOrdinaryNameGetsNoWarning(String names) {
        assertThat(warningsOf("allow ann acquire " + names)).isEmpty();
    }

    private static List<String> warningsOf(String text) {
        List<String> warnings = new ArrayList<>();
        Thread own = Thread.currentThread();
        Handler handler = new StreamHandler() {
            @Override
            public boolean isLoggable(LogRecord entry) {
                if (own.equals(Thread.currentThread())) {
                    warnings.add(entry.getMessage());
                }
                return false;
            }
        };
        Logger log = Logger.getLogger(AccessRules.class.getName());
        log.addHandler(handler);
        try {
            AccessRules.parse(text);
        } finally {
            log.removeHandler(handler);
        }
        return warnings;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow ann acquire orders/42   # the shop",
                "allow ann acquire orders/42 #",
                "allow ann acquire orders/42\u00a0",
                "allow\u00a0ann  acquire\u00a0orders/42\t# the shop",
                "\u00a0allow ann acquire orders/42\r",
                "allow @shop acquire orders/42\ngroup shop ann # and nobody else"
            })
    void aTrailingCommentOrSpaceIsNotPartOfAName(String text) {
        assertThat(rights("ann", text).may(Permission.ACQUIRE, "orders/42")).isTrue();
        assertThat(rights("carol", "allow carol administer # the cluster").mayAnywhere(Permission.ADMINISTER))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders/42,",
                "orders/42, orders/43",
                "orders/42 #43",
                "orders/* #all",
                "\"orders/42\"",
                "'orders/42'"
            })
    void aSuspiciousNameIsRefusedWithItsLineNumber(String names) {
        assertThatThrownBy(() -> AccessRules.parse("\nallow ann acquire " + names))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("A line must have one name, optionally ending in a star")
                .hasMessageContaining("names=" + names)
                .hasMessageEndingWith("line=2");
    }

    @ParameterizedTest
    @CsvSource({
        "inspect, true,  false, false, false",
        "share,   true,  true,  false, false",
        "acquire, true,  true,  true,  false",
        "break,   true,  false, false, true"
    })
    void aPermissionIncludesThoseThatItImplies(
            String verb, boolean inspect, boolean share, boolean acquire, boolean breaking) {
        UserPermissions rights = rights("ann", "allow ann " + verb + " a");

        assertThat(rights.may(Permission.INSPECT, "a")).isEqualTo(inspect);
        assertThat(rights.may(Permission.SHARE, "a")).isEqualTo(share);
        assertThat(rights.may(Permission.ACQUIRE, "a")).isEqualTo(acquire);
        assertThat(rights.may(Permission.BREAK, "a")).isEqualTo(breaking);
        assertThat(rights.mayAnywhere(Permission.ADMINISTER)).isFalse();
    }

    @Test
    void theAdministerPermissionGrantsNoAccessToLocks() {
        UserPermissions rights = rights("ann", "allow ann administer");

        assertThat(rights.mayAnywhere(Permission.ADMINISTER)).isTrue();
        assertThat(rights.isNone()).isFalse();
        assertThat(rights.may(Permission.INSPECT, "a")).isFalse();
        assertThat(rights.may(Permission.BREAK, "a")).isFalse();
    }

    @Test
    void thePermissionsOfAUserAndItsGroupsAreCombined() {
        String text = """
                # Nobody is allowed anything by this line: allow eve acquire *

                allow @night share logs/*
                allow ann acquire orders/*
                allow ann break orders/1
                group night ann bob
                group night carol
                """;

        assertThat(rights("ann", text).may(Permission.SHARE, "logs/1")).isTrue();
        assertThat(rights("ann", text).may(Permission.BREAK, "orders/1")).isTrue();
        assertThat(rights("ann", text).may(Permission.BREAK, "orders/2")).isFalse();
        assertThat(rights("carol", text).may(Permission.SHARE, "logs/1")).isTrue();
        assertThat(rights("carol", text).may(Permission.INSPECT, "orders/1")).isFalse();
        assertThat(rights("eve", text).isNone()).isTrue();
        assertThat(rights("night", text).isNone()).isTrue();
    }

    @Test
    void aUserNamedLikeAGroupIsNotAMemberOfIt() {
        assertThat(rights("staff", "group staff ann\nallow @staff acquire *").isNone())
                .isTrue();
        assertThat(rights("ann", "group staff ann\nallow staff acquire *").isNone())
                .isTrue();
    }

    @Test
    void emptyRulesAllowNothing() {
        assertThat(rights("ann", "").isNone()).isTrue();
        assertThat(rights("ann", "group staff ann").isNone()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow",
                "allow ann",
                "allow ann acquire",
                "allow ann eat *",
                "allow ann acquire, *",
                "allow ann administer *",
                "allow ann acquire,administer *",
                "allow @nobody acquire *",
                "allow ann acquire a*b",
                "allow ann acquire **",
                "allow an!n acquire *",
                "allow ann ACQUIRE *",
                "deny ann acquire *",
                "group",
                "group @staff ann",
                "group staff @others"
            })
    void anInvalidRuleIsRefusedWithItsLineNumber(String rule) {
        assertThatThrownBy(() -> AccessRules.parse("# one\n\n" + rule))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("The access rules cannot be read.")
                .hasMessageContaining("line=3");
    }

    @Test
    void detectsWhetherAUserMayAcquireAllThatItMayShare() {
        assertThat(rights("ann", "allow ann acquire *\nallow ann share a/*").acquiresAllItShares())
                .isTrue();
        assertThat(rights("ann", "allow ann acquire a/*\nallow ann share b").acquiresAllItShares())
                .isFalse();
    }
}

package io.locker;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rooms of a house and the rules about them, for the core and for the canaries that must break each rule. */
final class ArchitectureRules {

    /** Room, and the rooms it may look into, bottom to top. */
    static final Map<String, List<String>> MAY_IMPORT = rooms();

    /** Rooms that are in the table and have nothing in them yet. */
    static final Set<String> STILL_EMPTY = Set.of();

    private final String root;

    ArchitectureRules(String root) {
        this.root = root;
    }

    private static Map<String, List<String>> rooms() {
        Map<String, List<String>> rooms = new LinkedHashMap<>();
        rooms.put("api", List.of());
        rooms.put("queue", List.of());
        rooms.put("statemachine", List.of("api", "queue"));
        rooms.put("spi", List.of("api", "statemachine"));
        rooms.put("internal", List.of("api", "spi"));
        rooms.put("memory", List.of("api", "spi", "internal"));
        rooms.put("service", List.of("api", "spi", "statemachine"));
        rooms.put("protocol", List.of("api", "spi", "internal", "statemachine", "service"));
        rooms.put("replica", List.of("api", "spi", "internal", "statemachine", "protocol"));
        rooms.put("tableclient", List.of("api", "spi", "internal", "statemachine", "service", "protocol", "replica"));
        rooms.put("versioned", List.of("api", "spi", "internal", "statemachine"));
        rooms.put("views", List.of("api", "spi", "internal"));
        rooms.put("election", List.of("api", "spi", "internal", "views"));
        rooms.put("sharding", List.of("api", "spi", "internal"));
        rooms.put("jobs.history", List.of("api", "spi", "internal"));
        rooms.put("jobs", List.of("api", "spi", "internal", "jobs.history"));
        rooms.put("jobs.scheduling", List.of("api", "spi", "internal", "jobs.history", "jobs"));
        rooms.put("merging", List.of("api", "spi", "internal"));
        rooms.put(
                "driver",
                List.of("api", "spi", "internal", "statemachine", "service", "protocol", "replica", "tableclient"));
        rooms.put("hold", List.of("api", "spi", "internal", "statemachine", "service", "protocol", "driver"));
        rooms.put(
                "client",
                List.of(
                        "api",
                        "spi",
                        "internal",
                        "statemachine",
                        "service",
                        "protocol",
                        "driver",
                        "hold",
                        "views",
                        "election",
                        "sharding",
                        "jobs.history",
                        "jobs",
                        "merging"));
        rooms.put("start", List.of("api", "spi", "internal", "memory", "driver", "client"));
        return rooms;
    }

    /** Neighbours do not see each other, and nobody looks up to the root. */
    ArchRule looksOnlyWhereItMay(String room) {
        List<String> forbidden = new ArrayList<>(List.of(root));
        for (String other : MAY_IMPORT.keySet()) {
            if (!other.equals(room) && !MAY_IMPORT.getOrDefault(room, List.of()).contains(other)) {
                forbidden.add(in(other));
            }
        }
        // The helpers for text lie below the SPI. The rule against cycles keeps them there.
        String[] lent = room.equals("spi") ? new String[] {root + ".internal.text"} : new String[0];
        return noClasses()
                .that()
                .resideInAPackage(in(room))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(forbidden.toArray(String[]::new)).and(resideOutsideOfPackages(lent)))
                .allowEmptyShould(STILL_EMPTY.contains(room));
    }

    ArchRule isFreeOfCycles() {
        return slices().matching(root + ".(**)").should().beFreeOfCycles();
    }

    ArchRule machineUsesOnlyPlainData() {
        return classes()
                .that()
                .resideInAnyPackage(in("statemachine"), in("queue"))
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java.lang",
                        "java.util",
                        "java.util.function",
                        "java.util.stream",
                        "java.nio",
                        "java.nio.charset",
                        "org.jspecify.annotations",
                        "org.jetbrains.annotations",
                        in("queue"),
                        in("statemachine"),
                        in("api"));
    }

    ArchRule machineIsDeterministic() {
        return classes()
                .that()
                .resideInAnyPackage(in("statemachine"), in("queue"))
                .should(new DeterminismCondition());
    }

    ArchRule classesAreFinalUnlessOpenOnPurpose() {
        return classes()
                .that()
                .areNotInterfaces()
                .and()
                .areNotEnums()
                .and()
                .areNotAnonymousClasses()
                .and()
                .doNotHaveModifier(JavaModifier.ABSTRACT)
                .and(describe("are not sealed", (JavaClass c) -> !c.reflect().isSealed()))
                .should()
                .haveModifier(JavaModifier.FINAL)
                .allowEmptyShould(true);
    }

    ArchRule nobodyUsesThreadLocals() {
        return noClasses().should().dependOnClassesThat(assignableTo(ThreadLocal.class));
    }

    /** Room of a package, without the root; empty for the root itself. The internal packages share one room. */
    String roomOf(JavaClass type) {
        String name = type.getPackageName();
        if (name.startsWith(root + ".internal.")) {
            return "internal";
        }
        return name.equals(root) ? "" : name.substring(root.length() + 1);
    }

    private String in(String room) {
        boolean hasRoomsInside = MAY_IMPORT.keySet().stream().anyMatch(other -> other.startsWith(room + "."));
        return root + "." + room + (hasRoomsInside ? "" : "..");
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import io.totemic.protocol.RareBranch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The layering rules for all packages below one root, so that they can be applied to the product and to a small example
 * that violates them. A change of a rule requires a decision record.
 */
final class ArchitectureRules {

    private static final String API = "api";

    /** The packages of the module api, below the root. The engine and the core of a type are in its own row. */
    private static final List<String> API_PACKAGES = List.of(
            "",
            ".async",
            ".budget",
            ".payload",
            ".lock",
            ".map",
            ".map.data",
            ".queue",
            ".queue.cron",
            ".queue.data",
            ".topic",
            ".topic.data",
            ".replicated",
            ".replicated.core");

    /** Plain values that cores may use. They are in the API, and so cannot move. */
    private static final Set<String> PLAIN_VALUES =
            Set.of(".replicated.Place", ".queue.Submission", ".queue.DeadJob$Cause");

    private static final List<String> EVERYWHERE = List.of("annotation", "log", "threads", "files", "protocol");

    /** Module packages from the bottom up, each with the modules that it may use. */
    private static final Map<String, List<String>> ARROWS = arrows();

    private static final List<String> SIMULATED = List.of("protocol", "config", "membership", "totem", "quorum", "cpg");
    private static final List<String> URGENT = List.of(
            "membership",
            "totem",
            "quorum",
            "cpg",
            "aeron",
            "node",
            "settings",
            "spi",
            "async",
            "calls",
            "replicated",
            "map",
            "lock",
            "post",
            "singleton");
    private static final Set<String> CLOCKS = Set.of("nanoTime", "currentTimeMillis");
    private static final List<String> IMPURE_TYPES = List.of(
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.Timer",
            "java.util.UUID",
            "java.util.Scanner");
    private static final List<String> PURE_PACKAGES = List.of(
            "java.lang", "java.lang.invoke", "java.lang.runtime", "java.util", "java.util.function", "java.nio");

    private final String root;

    ArchitectureRules(final String root) {
        this.root = root;
    }

    private static Map<String, List<String>> arrows() {
        final Map<String, List<String>> arrows = new LinkedHashMap<>();
        final List<String> ring = List.of("config", "membership", "totem");
        final List<String> protocols = with(ring, "quorum", "cpg");
        final List<String> upToApi = with(
                protocols,
                API,
                "clientprotocol",
                "migration",
                "memory",
                "calls",
                "storage",
                "journal",
                "settings",
                "spi");
        // A service knows the node by its API and by spi, and knows nothing of the ring below them.
        final List<String> service = List.of("quorum", "memory", "calls", "spi", "clientprotocol", API);
        final List<String> all = with(
                upToApi,
                "client",
                "node",
                "replicated",
                "map",
                "lock",
                "post",
                "singleton",
                "messaging",
                "queue",
                "topic",
                "roles",
                "keeper",
                "gateway");
        EVERYWHERE.forEach(layer -> arrows.put(layer, List.of()));
        arrows.put("config", List.of());
        arrows.put("membership", List.of("config"));
        arrows.put("totem", List.of("config", "membership"));
        arrows.put("aeron", ring);
        arrows.put("quorum", ring);
        arrows.put("cpg", ring);
        arrows.put("cmap", List.of());
        arrows.put("cfg", List.of());
        arrows.put(API, List.of("config"));
        arrows.put("clientprotocol", List.of(API));
        arrows.put("client", List.of(API, "clientprotocol"));
        arrows.put("migration", List.of());
        arrows.put("memory", List.of(API));
        arrows.put("calls", List.of(API, "memory"));
        arrows.put("storage", with(ring, "quorum", "memory", "migration"));
        arrows.put("discovery", ring);
        arrows.put("journal", with(ring, "memory", "calls"));
        arrows.put("settings", with(protocols, "aeron"));
        arrows.put("spi", upToApi);
        arrows.put("node", with(upToApi, "aeron", "discovery"));
        arrows.put("trace", upToApi);
        arrows.put("stream", service);
        arrows.put("supervision", service);
        arrows.put("members", with(service, "config"));
        arrows.put("replicated", with(service, "storage"));
        arrows.put("map", with(service, "replicated"));
        arrows.put("lock", with(service, "replicated", "settings", "config"));
        arrows.put("post", with(service, "replicated", "lock"));
        arrows.put("singleton", with(service, "replicated", "lock", "post"));
        arrows.put("roles", with(service, "replicated", "lock", "post"));
        arrows.put("messaging", List.of(API));
        arrows.put("queue", with(service, "replicated", "messaging"));
        arrows.put("topic", with(service, "replicated", "messaging"));
        // These two ask the descriptors of the types. Only locks belong to a session itself, as its leases.
        arrows.put("keeper", with(service, "replicated", "storage"));
        arrows.put("gateway", with(service, "lock"));
        arrows.put("embedded", all);
        arrows.put("coordination", with(service, "lock", "replicated", "config"));
        arrows.put("ipc", with(upToApi, "cmap", "cfg"));
        arrows.put("management", all);
        arrows.put("spring", with(all, "embedded", "management"));
        arrows.put("simulation", with(all, "embedded", "trace", "members", "supervision", "stream"));
        arrows.put("daemon", with(all, "aeron", "cmap", "cfg", "ipc", "management", "supervision", "trace"));
        return arrows;
    }

    private static List<String> with(final List<String> modules, final String... more) {
        final List<String> all = new ArrayList<>(modules);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }

    static Iterable<String> modules() {
        return ARROWS.keySet();
    }

    /** A module uses only the modules in its row. */
    ArchRule arrowsOf(final String module) {
        final List<String> forbidden = new ArrayList<>();
        for (final String other : ARROWS.keySet()) {
            if (!other.equals(module)
                    && !EVERYWHERE.contains(other)
                    && !ARROWS.get(module).contains(other)) {
                forbidden.add(other);
            }
        }

        return noClasses()
                .that(areIn(List.of(module)))
                .should()
                .dependOnClassesThat(areIn(forbidden))
                .allowEmptyShould(true);
    }

    private DescribedPredicate<JavaClass> areIn(final Collection<String> modules) {
        return describe("are in " + modules, type -> {
            final String name = type.getPackageName();
            if (!name.startsWith(root)) {
                return false;
            }
            final String below = name.substring(root.length());
            return modules.contains(API_PACKAGES.contains(below) ? API : below.split("\\.", -1)[1]);
        });
    }

    /**
     * Cores use only the JDK's data types, Agrona, PCollections, the protocol, the configuration and other cores: no
     * clock, random numbers, I/O or threads.
     */
    ArchRule coresArePure() {
        return classes()
                .that()
                .resideInAnyPackage(root + "..core..", root + "..data")
                .should()
                .onlyDependOnClassesThat(isPure());
    }

    private DescribedPredicate<JavaClass> isPure() {
        return describe("are pure", type -> {
            final JavaClass base = type.getBaseComponentType();
            final String name = base.getPackageName();
            if (base.isPrimitive()) {
                return true;
            }
            if (name.equals(root) || name.startsWith(root + ".")) {
                return name.startsWith(root + ".protocol")
                        || name.startsWith(root + ".config")
                        || name.equals(root + ".annotation")
                        || PLAIN_VALUES.contains(base.getFullName().substring(root.length()))
                        || name.endsWith(".data")
                        || (name + ".").contains(".core.");
            }
            final boolean isPureJdk = PURE_PACKAGES.contains(name) && !IMPURE_TYPES.contains(base.getFullName());
            return isPureJdk
                    || base.getFullName().equals("java.util.concurrent.TimeUnit")
                    || name.startsWith("java.util.stream")
                    || name.startsWith("java.nio.charset")
                    || name.startsWith("org.agrona")
                    || name.equals("org.pcollections");
        });
    }

    /** The marks of rare branches are shared by all nodes of a JVM, so no node may decide anything by them. */
    ArchRule onlyTheSimulatorReadsMarks() {
        return noClasses()
                .that(describe(
                        "are neither the simulator nor the marks",
                        type -> !type.getPackageName().startsWith(root + ".simulation")
                                && !type.isEquivalentTo(RareBranch.class)))
                .should()
                .accessTargetWhere(describe(
                        "reads the mark of a rare branch",
                        access -> access.getTargetOwner().isEquivalentTo(RareBranch.class)
                                && access.getName().equals("isReached")));
    }

    /** The part of purity that types do not show: static methods of otherwise harmless classes. */
    ArchRule coresReadNoClock() {
        return noClasses()
                .that()
                .resideInAnyPackage(root + "..core..", root + "..data")
                .should()
                .accessTargetWhere(describe("reads a clock or draws lots", ArchitectureRules::isClockOrChance));
    }

    /**
     * What the simulator runs takes its time from the loop and has no source of random numbers. Otherwise a seed would
     * not always produce the same trace.
     */
    ArchRule protocolActorsReadNoClock() {
        return noClasses()
                .that(describe(
                        "run in the simulator",
                        type -> SIMULATED.stream()
                                        .anyMatch(module ->
                                                (type.getPackageName() + ".").startsWith(root + "." + module + "."))
                                && !type.getPackageName().startsWith(root + ".totem.link")
                                && !type.getPackageName().startsWith(root + ".totem.loop")))
                .should()
                .accessTargetWhere(describe("reads a clock or draws lots", ArchitectureRules::isClockOrChance));
    }

    private static boolean isClockOrChance(final JavaAccess<?> access) {
        final AccessTarget target = access.getTarget();
        final String owner = target.getOwner().getFullName();
        return (owner.equals("java.lang.System") && CLOCKS.contains(target.getName()))
                || (owner.startsWith("java.time.") && target.getName().equals("now"))
                || (owner.equals("java.util.UUID") && target.getName().equals("randomUUID"))
                || (owner.equals("java.util.Random") && target.getName().equals("<init>"))
                || (owner.equals("java.util.concurrent.ThreadLocalRandom")
                        && target.getName().equals("current"))
                || (owner.equals("java.lang.Math") && target.getName().equals("random"))
                || (owner.equals("java.util.Collections") && target.getName().equals("shuffle"))
                || (owner.equals("java.lang.System") && target.getName().equals("identityHashCode"));
    }

    /** Names from users stay text in the log, because all lines pass through the same loggers. */
    ArchRule logsKeepNamesText() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(root + ".log..", root + ".simulation..")
                .should()
                .callMethodWhere(describe(
                        "gets a logger from SLF4J",
                        call -> call.getTargetOwner().getName().equals("org.slf4j.LoggerFactory")
                                && call.getName().equals("getLogger")))
                .because("loggers come from NodeLoggers");
    }

    /** What may run on the ring loop or on a replica's thread never waits for an appender. */
    ArchRule urgentCodeQueuesItsLog() {
        return noClasses()
                .that()
                .resideInAnyPackage(URGENT.stream()
                        .map(module -> root + "." + module + "..")
                        .toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("org.slf4j.LoggerFactory")
                .because("loggers come from NodeLoggers there")
                .allowEmptyShould(true);
    }

    /** Only its transport uses Aeron. */
    ArchRule onlyTheLinkSeesAeron() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".aeron..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.aeron..");
    }

    /** Only the wrappers use system calls. */
    ArchRule onlyWrappersSeeNativeCode() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".ipc.linux..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.sun.jna..");
    }

    /** HTTP reports statuses, and needs no core for that. */
    ArchRule managementSeesNoCores() {
        return noClasses()
                .that()
                .resideInAPackage(root + ".management..")
                .should()
                .dependOnClassesThat(describe(
                        "are in a core",
                        type -> (type.getPackageName() + ".").contains(".core.")
                                && type.getPackageName().startsWith(root + ".")));
    }

    /** Each package belongs to a row of the table. */
    ArchRule everyPackageHasARow() {
        return classes().should(ArchCondition.from(areIn(ARROWS.keySet())));
    }

    /** No package depends on itself, however indirectly. */
    ArchRule noCycles() {
        return slices().matching("io.(**)")
                .should()
                .beFreeOfCycles()
                // These two types are in the API, and so neither can move.
                .ignoreDependency(
                        nameStartingWith(root + ".protocol.KeyStatus"), name(root + ".protocol.message.KeyState"));
    }

    /** No class has a meaningless name. */
    ArchRule telling() {
        return noClasses()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Impl");
    }
}

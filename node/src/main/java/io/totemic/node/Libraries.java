/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks the versions of the libraries that the application's build has chosen. A node would otherwise end with a bare
 * {@code NoSuchMethodError}, perhaps only at the first write. {@code docs/reference/compatibility.md} has the table of
 * versions.
 */
@InternalApi
public final class Libraries {
    /** The versions with which Totemic is built. {@code LibrariesTest} compares them with the class path. */
    static final String AERON = "1.51.0";

    static final String AGRONA = "2.4.1";
    static final String PEKKO = "1.7.0";

    private static final String OLDEST_JACKSON = "2.18.0";
    private static final String ANNOTATIONS = "jackson-annotations";

    /** Has {@code JsonSerializeAs}, without which a databind of this version or a later one cannot start. */
    private static final String NEWER_ANNOTATIONS = "2.21";

    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})");

    private static final String JACKSON_REMEDY =
            "import com.fasterxml.jackson:jackson-bom, version 2.18 or later, in dependencyManagement";

    /** Each artifact with a class whose package or constant has its version. */
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("agrona", "org.agrona.SystemUtil"),
            Map.entry("aeron-client", "io.aeron.AeronVersion"),
            Map.entry("aeron-driver", "io.aeron.driver.MediaDriverVersion"),
            Map.entry(ANNOTATIONS, "com.fasterxml.jackson.annotation.JsonProperty"),
            Map.entry("jackson-core", "com.fasterxml.jackson.core.json.PackageVersion"),
            Map.entry("jackson-databind", "com.fasterxml.jackson.databind.cfg.PackageVersion"),
            Map.entry("jackson-dataformat-cbor", "com.fasterxml.jackson.dataformat.cbor.PackageVersion"),
            Map.entry("jackson-datatype-jsr310", "com.fasterxml.jackson.datatype.jsr310.PackageVersion"),
            Map.entry("pekko-actor", "org.apache.pekko.actor.ActorPath"),
            Map.entry("pekko-actor-typed", "org.apache.pekko.actor.typed.Signal"),
            Map.entry("pekko-stream", "org.apache.pekko.stream.Graph"),
            Map.entry("pekko-serialization-jackson", "org.apache.pekko.serialization.jackson.JacksonMigration"));

    /** A library that a node needs, although its start might not load it, and one of its classes. */
    private record Need(String library, String sample) {}

    private static final List<Need> NEEDS = List.of(
            new Need("org.pcollections:pcollections", "org.pcollections.PMap"),
            new Need("org.bouncycastle:bcprov-jdk18on", "org.bouncycastle.crypto.Digest"),
            new Need("commons-io:commons-io", "org.apache.commons.io.ByteOrderMark"),
            new Need("org.agrona:agrona", CLASSES.get("agrona")),
            new Need("io.aeron:aeron-client", CLASSES.get("aeron-client")),
            new Need("io.aeron:aeron-driver", CLASSES.get("aeron-driver")),
            new Need("org.apache.pekko:pekko-stream", CLASSES.get("pekko-stream")),
            new Need("org.apache.pekko:pekko-serialization-jackson", CLASSES.get("pekko-serialization-jackson")),
            new Need("com.fasterxml.jackson.core:jackson-annotations", CLASSES.get(ANNOTATIONS)),
            new Need("com.fasterxml.jackson.core:jackson-databind", CLASSES.get("jackson-databind")),
            new Need(
                    "com.fasterxml.jackson.dataformat:jackson-dataformat-cbor", CLASSES.get("jackson-dataformat-cbor")),
            new Need("com.fasterxml.jackson.datatype:jackson-datatype-jsr310", CLASSES.get("jackson-datatype-jsr310")),
            new Need(
                    "com.fasterxml.jackson.datatype:jackson-datatype-jdk8",
                    "com.fasterxml.jackson.datatype.jdk8.Jdk8Module"),
            new Need(
                    "com.fasterxml.jackson.module:jackson-module-parameter-names",
                    "com.fasterxml.jackson.module.paramnames.ParameterNamesModule"));

    /** By artifact. One whose version is not known, as in a shaded jar, is absent. */
    private final Map<String, String> versions;

    /** Says whether the class path has the class of this name. */
    private final Predicate<String> hasClass;

    Libraries(final Map<String, String> versions, final Predicate<String> hasClass) {
        this.versions = new TreeMap<>(versions);
        this.hasClass = hasClass;
    }

    /** Those on the class path of Totemic. */
    public static Libraries present() {
        final Map<String, String> versions = new TreeMap<>();
        CLASSES.forEach(
                (artifact, name) -> versionOf(artifact, name).ifPresent(found -> versions.put(artifact, found)));
        return new Libraries(versions, name -> isOnClassPath(name, Libraries.class.getClassLoader()));
    }

    /**
     * Looks for the file first. Loading a class of a signed jar, such as that of Bouncy Castle, has the JVM verify the
     * signature, which would be a large part of the start of a node. Not every loader shows its files, though.
     */
    static boolean isOnClassPath(final String className, final ClassLoader loader) {
        if (loader != null && loader.getResource(className.replace('.', '/') + ".class") != null) {
            return true;
        }
        try {
            Class.forName(className, false, loader);
            return true;
        } catch (final ClassNotFoundException absent) {
            return false;
        } catch (final LinkageError unusable) {
            // The class is there. What it lacks belongs to another library.
            return true;
        }
    }

    private static Optional<String> versionOf(final String artifact, final String className) {
        try {
            final Class<?> type = Class.forName(className, false, Libraries.class.getClassLoader());
            if (className.endsWith("Version")) {
                return Optional.of(type.getField("VERSION").get(null).toString());
            }
            // The manifest of a shaded jar has the title and version of the application.
            final Package described = type.getPackage();
            return artifact.equalsIgnoreCase(described.getImplementationTitle())
                    ? Optional.ofNullable(described.getImplementationVersion())
                    : Optional.empty();
        } catch (final ReflectiveOperationException | LinkageError unknown) {
            return Optional.empty();
        }
    }

    Map<String, String> versions() {
        return versions;
    }

    /**
     * Refuses a class path that lacks a library, or has versions that are known not to work.
     *
     * @throws IllegalStateException with the remedy
     */
    public void check() {
        final List<String> problems = new ArrayList<>();
        final List<String> missing = NEEDS.stream()
                .filter(need -> !hasClass.test(need.sample))
                .map(Need::library)
                .toList();
        if (!missing.isEmpty()) {
            problems.add("The class path lacks " + String.join(", ", missing)
                    + ": remove the exclusion or the narrower scope that hides it in your dependencies");
        }
        if (isAnyOlder("agrona", AGRONA)) {
            problems.add("Aeron needs Agrona " + AGRONA + " or later, but the class path has " + listOf("agrona")
                    + ", perhaps from Pekko Cluster: add org.agrona:agrona:" + AGRONA + " to your dependencies");
        }
        if (of("aeron").values().stream().anyMatch(version -> compare(version, AERON) != 0)) {
            problems.add("Totemic needs Aeron 1.51, but the class path has " + listOf("aeron")
                    + ": add io.aeron:aeron-driver and io.aeron:aeron-client in version " + AERON
                    + " to your dependencies");
        }
        if (isAnyOlder("jackson", OLDEST_JACKSON)) {
            problems.add("Totemic needs Jackson 2.18 or later, but the class path has " + listOf("jackson") + ": "
                    + JACKSON_REMEDY);
        } else if (lacksAnnotations()) {
            problems.add("jackson-databind needs jackson-annotations " + NEWER_ANNOTATIONS
                    + " or later, but the class path has " + listOf("jackson") + ": " + JACKSON_REMEDY);
        }
        if (of("pekko").values().stream().distinct().count() > 1) {
            problems.add("All artifacts of Pekko must have one version, but the class path has " + listOf("pekko")
                    + ": " + pekkoRemedy());
        }
        if (!problems.isEmpty()) {
            throw new IllegalStateException(String.join(". ", problems));
        }
    }

    /** A databind that is newer than its annotations often works, but not across this version. */
    private boolean lacksAnnotations() {
        return isAnyOlder(ANNOTATIONS, NEWER_ANNOTATIONS) && !isAnyOlder("jackson-databind", NEWER_ANNOTATIONS);
    }

    /** The version of pekko-actor is most likely the one that the project has chosen. */
    private String pekkoRemedy() {
        return "import org.apache.pekko:pekko-bom_2.13:" + versions.getOrDefault("pekko-actor", PEKKO)
                + " in dependencyManagement";
    }

    /** Warns of versions that may work, but that nobody vouches for. */
    void advise() {
        advice().ifPresent(NodeLoggers.get("totemic.MAIN")::warn);
    }

    /** Pekko keeps its binary interface only within a major version. */
    Optional<String> advice() {
        return of("pekko").values().stream().anyMatch(version -> numbersOf(version)[0] > numbersOf(PEKKO)[0])
                ? Optional.of("Totemic is built for Pekko 1, but the class path has " + listOf("pekko"))
                : Optional.empty();
    }

    /** What a start fails with if a class or method is missing although all known versions fit. */
    public IllegalStateException explain(final LinkageError error) {
        return new IllegalStateException(
                "The libraries on the class path do not fit each other (" + error + "). They are " + listOf("")
                        + ". Compare mvn dependency:tree with the table of versions in Totemic's"
                        + " docs/reference/compatibility.md",
                error);
    }

    private boolean isAnyOlder(final String family, final String oldest) {
        return of(family).values().stream().anyMatch(version -> compare(version, oldest) < 0);
    }

    private Map<String, String> of(final String family) {
        final Map<String, String> found = new TreeMap<>(versions);
        found.keySet().removeIf(artifact -> !artifact.startsWith(family));
        return found;
    }

    private String listOf(final String family) {
        return of(family).entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }

    /** By major and minor version. */
    private static int compare(final String one, final String other) {
        return Arrays.compare(numbersOf(one), numbersOf(other));
    }

    private static int[] numbersOf(final String version) {
        final Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt()
                ? new int[] {Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2))}
                : new int[] {0, 0};
    }
}

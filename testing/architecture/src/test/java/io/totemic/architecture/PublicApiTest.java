/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Shows in review what changes for applications: {@code docs/api.txt} lists the whole {@link PublicApi}. An intended
 * change is written there with {@code -Dtotemic.writePages=true}. What the manual of the last release has shown
 * can go only with a step in the changelog.
 */
final class PublicApiTest {

    private static final Path FILE =
            Path.of("../..").toAbsolutePath().normalize().resolve("docs").resolve("api.txt");

    private static PublicApi api;

    @BeforeAll
    static void read() throws IOException {
        api = PublicApi.read(Manual.ofThisBuild());
    }

    @Test
    void shouldChangeOnlyTogetherWithItsPage() throws IOException {
        final String text = String.join("\n", api.lines()) + "\n";
        if (Boolean.getBoolean("totemic.writePages")) {
            Files.writeString(FILE, text);
        }

        assertThat(text)
                .as("the public API; after an intended change write docs/api.txt again, see docs/contribute/checks.md")
                .isEqualTo(Files.readString(FILE));
    }

    @Test
    void shouldKeepWhatTheLastManualShowsUnlessTheChangelogHasAStep() throws IOException {
        final Released last = Released.last();
        final Set<Promise> lost = promisesIn(last.read("docs/api.txt").lines().toList(), Manual.of(last));
        assertThat(lost).hasSizeGreaterThan(500);

        lost.removeAll(promisesIn(api.lines(), Manual.of(last)));
        final String changelog = Files.readString(Released.HOME.resolve("CHANGELOG.md"));
        final Manual steps = new Manual(List.of(changelog.substring(0, changelog.indexOf("\n## " + last.version()))));
        lost.removeIf(promise -> api.has(promise.outerType())
                ? steps.showsType(promise.type()) && (promise.member().isEmpty() || steps.shows(promise.name()))
                : steps.showsType(promise.outerType()));
        assertThat(lost)
                .as("removed or changed, and not named in the changelog")
                .isEmpty();
    }

    /** A type, or a member such as {@code get(K): V}. */
    private record Promise(String type, String member) {
        String outerType() {
            return type.replaceFirst("\\$.*", "");
        }

        String name() {
            return member.replaceFirst("^(static )?(<.*?>(?=\\w+\\())?(\\w+).*", "$3");
        }
    }

    /** The types that this manual shows, and those of their members that it shows. */
    private static Set<Promise> promisesIn(final List<String> lines, final Manual manual) {
        final Set<Promise> promises = new LinkedHashSet<>();
        String type = "";
        for (final String line : lines) {
            if (!line.startsWith(" ")) {
                type = line.split("[ <]", -1)[1];
            }
            final Promise promise = new Promise(type, line.startsWith(" ") ? line.strip() : "");
            final boolean isShown = promise.member().startsWith("new(")
                    ? manual.constructs(type.replaceFirst(".*[.$]", ""))
                    : promise.member().isEmpty() || manual.shows(promise.name());
            if (isShown && manual.showsType(type)) {
                promises.add(promise);
            }
        }
        return promises;
    }

    @Test
    void shouldMentionNoInternalTypes() {
        assertThat(api.leaks()).isEmpty();
    }

    @Test
    void shouldListGenericTypesAndNothingInternal() {
        assertThat(api.lines())
                .contains("    multicast(T): CompletionStage<io.totemic.protocol.group.SendResult>")
                .noneMatch(line -> line.contains("MemberAdapter") || line.contains("NodeGuardian"));
    }
}

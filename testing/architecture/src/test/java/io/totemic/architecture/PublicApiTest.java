/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows in review what changes for applications: {@code docs/api.txt} lists the whole {@link PublicApi}. An intended
 * change is written there with {@code -Dtotemic.writePages=true}. What a release has published cannot be removed.
 */
final class PublicApiTest {

    private static final Path FILE =
            Path.of("../..").toAbsolutePath().normalize().resolve("docs").resolve("api.txt");

    private static final PublicApi API = PublicApi.read();

    @Test
    void shouldChangeOnlyTogetherWithItsPage() throws IOException {
        final String api = String.join("\n", API.lines()) + "\n";
        if (Boolean.getBoolean("totemic.writePages")) {
            Files.writeString(FILE, api);
        }

        assertThat(api)
                .as("the public API; after an intended change write docs/api.txt again, see CONTRIBUTING.md")
                .isEqualTo(Files.readString(FILE));
    }

    /** The list of 0.1 has another form, and includes internal types. EarlierProgramsTest covers that release. */
    static List<Released> releases() throws IOException {
        return Released.since("0.2");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldKeepAllThatWasReleased(final Released release) throws IOException {
        final Set<String> lost = promisesIn(release.read("docs/api.txt").lines().toList());
        assertThat(lost).hasSizeGreaterThan(1_000);

        lost.removeAll(promisesIn(API.lines()));

        assertThat(lost).as("removed or changed; add and deprecate instead").isEmpty();
    }

    /** Each type, and each of its supertypes and members with the name of the type. */
    private static Set<String> promisesIn(final List<String> lines) {
        final Set<String> promises = new TreeSet<>();
        String type = "";
        for (final String line : lines) {
            if (line.startsWith(" ")) {
                promises.add(type + " has " + line.strip());
                continue;
            }
            final String[] parts = line.split(" : ", 2);
            type = parts[0];
            promises.add(type);
            if (parts.length > 1) {
                for (final String supertype : parts[1].split(", (?![^<]*>)", -1)) {
                    promises.add(type + " is " + supertype);
                }
            }
        }
        return promises;
    }

    @Test
    void shouldMentionNoInternalTypes() {
        assertThat(API.leaks()).isEmpty();
    }

    @Test
    void shouldListGenericTypesAndNothingInternal() {
        assertThat(API.lines())
                .contains("    multicast(T): CompletionStage<io.totemic.protocol.group.SendResult>")
                .noneMatch(line -> line.contains("MemberAdapter") || line.contains("NodeGuardian"));
    }
}

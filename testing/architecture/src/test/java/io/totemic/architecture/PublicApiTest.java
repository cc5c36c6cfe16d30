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

/**
 * Shows in review what changes for applications: {@code docs/api.txt} lists the whole {@link PublicApi}. An intended
 * addition is written there with {@code -Dtotemic.writePages=true}; a removal is refused.
 */
final class PublicApiTest {

    private static final Path FILE =
            Path.of("../..").toAbsolutePath().normalize().resolve("docs").resolve("api.txt");

    private static final PublicApi API = PublicApi.read();

    @Test
    void shouldChangeOnlyTogetherWithItsPage() throws IOException {
        final String api = String.join("\n", API.lines()) + "\n";
        assertKeeps(FILE);
        if (Boolean.getBoolean("totemic.writePages")) {
            Files.writeString(FILE, api);
        }

        assertThat(api)
                .as("the public API; after an intended change write docs/api.txt again, see CONTRIBUTING.md")
                .isEqualTo(Files.readString(FILE));
    }

    /** These lists of releases are never written again. */
    @Test
    void shouldKeepAllThatWasPromised() throws IOException {
        assertKeeps(Path.of("src/test/resources/api-d4f8d159.txt"));
        assertKeeps(Path.of("src/test/resources/api-7ff25a75.txt"));
        assertKeeps(Path.of("src/test/resources/api-3611b7c7.txt"));
    }

    private static void assertKeeps(final Path list) throws IOException {
        final Set<String> lost = promisesIn(Files.readAllLines(list));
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

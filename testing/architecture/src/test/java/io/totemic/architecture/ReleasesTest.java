/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Call;
import io.totemic.protocol.Level;
import io.totemic.protocol.codec.LevelBits;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What a release after 0.5 may add to the protocols. This build counts as the next release. */
final class ReleasesTest {

    @Test
    void shouldAnnounceTheOldestLevelAsItsReleaseDoes() throws IOException {
        final Released release = Released.since(Level.OLDEST.toString()).get(0);

        assertThat(LevelBits.numbersOf(Level.OLDEST))
                .containsExactlyInAnyOrderElementsOf(
                        numbers(release, "/protocol/Capability.java", "(?m)^ {4}\\w+\\((\\d+)\\)[,;]"));
    }

    @Test
    void shouldAddOneBitInARelease() {
        final List<Integer> previous = LevelBits.numbersOf(Level.OLDEST);

        assertThat(LevelBits.numbersOf(Level.CURRENT)).containsAll(previous).hasSize(previous.size() + 1);
    }

    @Test
    void shouldAddAtMostOneVersionOfTheClientProtocolInARelease() throws IOException {
        int next = Call.VERSION;
        final List<Released> releases = Released.since("0.5");
        for (int i = releases.size() - 1; i >= 0; i--) {
            final Released release = releases.get(i);
            final String file = release.version().matches("0\\.[56]") ? "/wire/Call.java" : "/clientprotocol/Call.java";
            final int own = numbers(release, file, "int VERSION = (\\d+);").get(0);

            assertThat(next)
                    .as("Call.VERSION after %s; all new calls and fields of a release share one", release.version())
                    .isBetween(own, own + 1);
            next = own;
        }
    }

    @Test
    void shouldShowUsersTheSameReleases() throws IOException {
        final String page = Files.readString(Released.HOME.resolve("docs/reference/compatibility.md"));

        assertThat(Pattern.compile("(?m)^\\| (\\d+\\.[\\d.]+) \\| ([0-9a-f]{7,}) \\|")
                        .matcher(page)
                        .results()
                        .map(row -> new Released(row.group(1), row.group(2))))
                .containsExactlyElementsOf(Released.since("0.1"));
    }

    private static List<Integer> numbers(final Released release, final String file, final String pattern)
            throws IOException {
        final List<Integer> numbers = Pattern.compile(pattern)
                .matcher(release.read(file))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
        assertThat(numbers)
                .as("%s in %s of %s", pattern, file, release.version())
                .isNotEmpty();
        return numbers;
    }
}

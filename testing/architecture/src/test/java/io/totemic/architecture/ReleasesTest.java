/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.totemic.clientprotocol.Call;
import io.totemic.protocol.Capabilities;
import io.totemic.protocol.Capability;
import io.totemic.settings.ClaimedCapabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a release after 0.5 may add to the protocols. This build counts as the next release. */
final class ReleasesTest {

    @Test
    void shouldAddAtMostOneCapabilityInARelease() throws IOException {
        List<Integer> next =
                Stream.of(Capability.values()).map(Capability::number).toList();
        final List<Released> releases = Released.since("0.5");
        for (int i = releases.size() - 1; i >= 0; i--) {
            final Released release = releases.get(i);
            final List<Integer> own = capabilitiesOf(release);

            assertThat(next)
                    .as("the capabilities after %s; all features of a release share one", release.version())
                    .containsAll(own)
                    .hasSizeLessThanOrEqualTo(own.size() + 1);
            next = own;
        }
    }

    @Test
    void shouldAddAtMostOneVersionOfTheClientProtocolInARelease() throws IOException {
        int next = Call.VERSION;
        final List<Released> releases = Released.since("0.5");
        for (int i = releases.size() - 1; i >= 0; i--) {
            final Released release = releases.get(i);
            final int own =
                    numbers(release, "/wire/Call.java", "int VERSION = (\\d+);").get(0);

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

    @Test
    void shouldLetANodeActLikeEachRelease() throws IOException {
        assertThat(ClaimedCapabilities.parse("0.1")).isEqualTo(Capabilities.NONE);
        for (final Released release : Released.since("0.2")) {
            assertThat(ClaimedCapabilities.parse(release.version()).numbers())
                    .as(release.version())
                    .containsExactlyInAnyOrderElementsOf(capabilitiesOf(release));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClaimedCapabilities.parse("0.5.0"))
                .withMessageContaining("must be one of 0.1, 0.2");
    }

    private static List<Integer> capabilitiesOf(final Released release) throws IOException {
        return numbers(release, "/protocol/Capability.java", "(?m)^ {4}\\w+\\((\\d+)\\)[,;]");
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

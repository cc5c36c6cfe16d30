/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each open seed must still show its fault, so that no change can hide a fault without anybody noticing. */
final class OpenSeedsTest {

    /** By their kinds, which begin with {@code fixed:}. */
    private static final Map<String, LongFunction<List<String>>> FIXED_SCENARIOS = Map.of();

    private static void assertStillFails(final OpenSeed open) {
        final Map<String, LongFunction<List<String>>> kinds = new HashMap<>(FIXED_SCENARIOS);
        Subject.all().forEach(subject -> kinds.put(subject.name(), subject::replay));
        assertThat(kinds.keySet()).contains(open.kind());
        if (!open.check().equals(OpenSeed.UNSTEADY)) {
            assertThat(kinds.get(open.kind()).apply(open.seed()))
                    .as(
                            "'%s' no longer fails that check. If you have mended its fault, make the seed a named test."
                                    + " Otherwise replace it in %s by a fixed scenario",
                            open, OpenSeed.LIST)
                    .anyMatch(violation -> OpenSeed.checkOf(violation).equals(open.check()));
        }
    }

    @TestFactory
    @Tag("full")
    @Tag("virtual")
    Stream<DynamicTest> shouldStillShowTheFaultOfEachOpenSeed() throws IOException {
        return DynamicTest.stream(
                OpenSeed.readAll(Path.of("../..").resolve(OpenSeed.LIST)).stream(),
                OpenSeed::toString,
                OpenSeedsTest::assertStillFails);
    }

    @Test
    void shouldNoticeASeedThatMissesItsFault() {
        assertThatThrownBy(() -> assertStillFails(new OpenSeed("faults:calm", 5, "L1")))
                .hasMessageContaining("no longer fails");
    }

    @Test
    void shouldAddASeedAfterALineWithoutItsEnd(@TempDir final Path folder) throws IOException {
        final Path list = Files.writeString(folder.resolve("list"), "sick 1 Service\r\n# a comment");
        final OpenSeed added = new OpenSeed("faults:quorum", 2, OpenSeed.checkOf("P1 PrimaryUniqueness: two rings"));

        added.appendTo(list);

        assertThat(OpenSeed.readAll(list))
                .containsExactly(new OpenSeed("sick", 1, "Service"), new OpenSeed("faults:quorum", 2, "P1"));
    }

    @Test
    void shouldRefuseALineInsteadOfSkippingIt(@TempDir final Path folder) throws IOException {
        final Path list = Files.writeString(folder.resolve("list"), "sick 1\n");

        assertThatThrownBy(() -> OpenSeed.readAll(list)).hasMessageContaining("sick 1");
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A build must not depend on luck: new inputs are the job of the fuzzer and the simulator. */
final class PropertySeedsTest {
    private static final Pattern WITHOUT_SEED = Pattern.compile("(?m)^ *@Property\\b(?!\\([^)]*seed =)");

    @Test
    void shouldBeFixed() throws IOException {
        final List<Path> random = new ArrayList<>();
        for (final Path file : LineLengthTest.files()) {
            if (WITHOUT_SEED.matcher(Files.readString(file)).find()) {
                random.add(file);
            }
        }

        assertThat(random).as("files with a property that has no seed").isEmpty();
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigLimitsTest {

    @Test
    void shouldRefuseMoreNodesThanAFrameLists() {
        assertThat(withNodes(384).problems()).isEmpty();
        assertThat(withNodes(385).problems())
                .singleElement()
                .asString()
                .endsWith("nodelist has 385 nodes, must have at most 384");
    }

    @Test
    void shouldRefuseALongFileWithoutReadingIt(@TempDir final Path folder) throws IOException {
        final Path file = folder.resolve("corosync.conf");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }

        assertThatIOException().isThrownBy(() -> ClusterConfig.read(file)).withMessageContaining("1048576 bytes");
        assertThatIOException().isThrownBy(() -> ConfigEdition.textOf(file)).withMessageContaining("1048576 bytes");
        assertThatIOException().isThrownBy(() -> WrittenKeys.read(file)).withMessageContaining("1048576 bytes");
    }

    @Test
    void shouldReportOnlyTheFirstProblemsOfAnotherKindOfFile() {
        assertThat(CorosyncConfParser.parse("f", "x\n".repeat(5000)).problems()).hasSize(1000);
    }

    private static ParsedConfig withNodes(final int count) {
        return CorosyncConfParser.parse(
                "f",
                IntStream.rangeClosed(1, count)
                        .mapToObj(id -> "node {\nnodeid: %d\nring0_addr: 127.0.%d.%d\n}\n"
                                .formatted(id, id / 200, 1 + id % 200))
                        .collect(Collectors.joining("", "totem {\nversion: 2\nsecauth: off\n}\nnodelist {\n", "}\n")));
    }
}

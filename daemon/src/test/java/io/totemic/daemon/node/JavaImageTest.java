/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Set;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class JavaImageTest {
    @Test
    void shouldFindTheClassesOfAModuleAndAPackageAndFewOthers() throws Exception {
        try (FileChannel file = FileChannel.open(Path.of(System.getProperty("java.home"), "lib", "modules"))) {
            final ByteBuffer image = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
            final BitSet pages = new JavaImage(image).pagesOf(Set.of("java.logging", "java.xml/org/w3c/dom"));
            final StringBuilder kept = new StringBuilder();
            pages.stream()
                    .forEach(page -> kept.append(StandardCharsets.ISO_8859_1.decode(
                            image.slice(page * JavaImage.PAGE_BYTES, JavaImage.PAGE_BYTES))));

            assertThat(kept.indexOf(bytesOf(Logger.class))).isPositive();
            assertThat(kept.indexOf(bytesOf(org.w3c.dom.Node.class))).isPositive();
            assertThat(kept.indexOf(bytesOf(javax.xml.xpath.XPath.class))).isNegative();
            assertThat(kept.indexOf(bytesOf(java.sql.Timestamp.class))).isNegative();
            assertThat((long) kept.length()).isLessThan(file.size() / 10);
        }
    }

    private static String bytesOf(final Class<?> type) throws IOException {
        try (InputStream bytes = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void shouldRefuseAnotherFormat() {
        assertThatThrownBy(() -> new JavaImage(ByteBuffer.allocate(100))).isInstanceOf(IOException.class);
    }
}

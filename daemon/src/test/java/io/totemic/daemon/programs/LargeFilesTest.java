/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.ReplicatedMap;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node has held, it loads and stores with the same heap. */
@Tag("slow")
final class LargeFilesTest {

    private static final int MAPS = 4;
    private static final int ENTRIES = 300;

    @TempDir
    Path directory;

    /** Fills one map after the other, and empties all but the last. So each file is as large as the whole state. */
    public static final class Shop {
        private Shop() {}

        public static void main(final String[] arguments) throws InterruptedException {
            final EmbeddedNode node = EmbeddedNode.builder("shop")
                    .peers("127.0.0.1")
                    .port(Integer.parseInt(arguments[0]))
                    .unencrypted()
                    .stateDirectory(Path.of("state"))
                    .start();
            final List<ReplicatedMap<Integer, byte[]>> maps = IntStream.range(0, MAPS)
                    .mapToObj(i -> node.map("map " + i, Integer.class, byte[].class))
                    .toList();
            for (int i = 0; i < MAPS && arguments.length > 1; i++) {
                for (int key = 0; key < ENTRIES; key++) {
                    maps.get(i)
                            .put(key, new byte[100_000])
                            .toCompletableFuture()
                            .join();
                }
                for (int key = 0; key < ENTRIES && i < MAPS - 1; key++) {
                    maps.get(i).remove(key).toCompletableFuture().join();
                }
            }
            System.out.println(
                    "sizes " + maps.stream().map(map -> map.asMap().size()).toList());
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private void run(final String... arguments) throws Exception {
        final List<String> flags = List.of("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
        try (ChildJvm node = ChildJvm.start(directory, flags, "", Shop.class.getName(), arguments)) {
            node.await("sizes ");
            assertThat(node.lines("sizes ")).containsExactly("sizes [0, 0, 0, 300]");
        }
    }

    @Test
    void shouldLoadFilesThatTogetherAreLargerThanTheHeap() throws Exception {
        final String port = Integer.toString(ChildJvm.freePort());
        run(port, "fill");
        run(port);
    }
}

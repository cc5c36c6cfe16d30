/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegistersTest {

    private Registers writer;
    private Registers reader;

    @BeforeEach
    void share(@TempDir final Path directory) throws IOException {
        writer = new Registers(directory.resolve("registers"));
        reader = new Registers(directory.resolve("registers"));
    }

    @Test
    void shouldFindAReadThatIsOlderThanAnEarlierRead() {
        final byte[] old = writer.offer(7);
        assertThat(writer.confirm(7, 0, old)).isTrue();
        final byte[] underWay = writer.offer(7);

        assertThat(reader.confirm(7, reader.certain(7), old)).isTrue();
        assertThat(reader.confirm(7, reader.certain(7), underWay)).isTrue();
        assertThat(reader.confirm(7, reader.certain(7), old)).isFalse();
    }

    @Test
    void shouldFindAValueThatIsDamagedOrOfAnotherKey() {
        final byte[] value = writer.offer(7);
        assertThat(reader.confirm(7, 0, writer.offer(8))).isFalse();
        value[50]++;
        assertThat(reader.confirm(7, 0, value)).isFalse();
    }

    @Test
    void shouldFindAWriteThatAMapHasLost() throws Exception {
        final MapClients clients = new MapClients(
                new MeasuredMap() {
                    @Override
                    public byte[] getLocal(final String key) {
                        throw new AssertionError("a local read verifies nothing");
                    }

                    @Override
                    public CompletionStage<?> put(final String key, final byte[] value) {
                        return CompletableFuture.completedFuture(value);
                    }

                    @Override
                    public CompletionStage<byte[]> get(final String key) {
                        return CompletableFuture.completedFuture(new byte[0]);
                    }
                },
                reader);
        assertThat(clients.verify()).isZero();

        writer.confirm(7, 0, writer.offer(7));

        assertThat(clients.verify()).isOne();
    }
}

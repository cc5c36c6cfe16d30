/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Pulse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** The file {@code promise_<node id>} in the state directory: a {@link CheckedFile} with a time in ns, u64. */
public record FilePromiseStore(CheckedFile file, Executor blocking) implements PromiseStore {

    private static final Logger QUORUM = NodeLoggers.get("totemic.QUORUM");

    /** The file of this node. */
    public static CheckedFile fileOf(final StateFiles files, final NodeId node) {
        return new CheckedFile(files, "promise_" + node, Long.BYTES);
    }

    @Override
    public long load() {
        return file.read()
                .map(ByteBuffer::getLong)
                .filter(ns -> ns > 0 && ns <= Pulse.TIME_MAX_NS)
                .orElse(0L);
    }

    @Override
    public void store(final long promiseNs, final Runnable onDone) {
        blocking.execute(() -> {
            try {
                file.write(content -> content.putLong(promiseNs));
            } catch (final IOException | RuntimeException e) {
                QUORUM.error(
                        "{} cannot be written: {}. Before you start this node with shorter timeouts, leave it"
                                + " stopped for {} ms",
                        file,
                        e.getMessage(),
                        TimeUnit.NANOSECONDS.toMillis(promiseNs));
            } finally {
                onDone.run();
            }
        });
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.RepeatedWrite;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Pulse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * The files {@code promise_<node id>} and {@code client_lease_<node id>} in the state directory. Each is a
 * {@link CheckedFile} with a time in ns, u64.
 */
public final class FilePromiseStore implements PromiseStore {

    private static final Logger QUORUM = NodeLoggers.get("totemic.QUORUM");

    private final CheckedFile file;
    private final RepeatedWrite writes;

    private final PromiseStore forClients;
    private final boolean isFirstStart;

    /** The store of this node. */
    public FilePromiseStore(
            final StateFiles files, final NodeId node, final boolean isFirstStart, final WriteExecutors executors) {
        this(
                fileOf(files, node),
                new FilePromiseStore(fileForClients(files, node), null, isFirstStart, executors),
                isFirstStart,
                executors);
    }

    private FilePromiseStore(
            final CheckedFile file,
            final PromiseStore forClients,
            final boolean isFirstStart,
            final WriteExecutors executors) {
        this.file = file;
        this.isFirstStart = isFirstStart;
        this.forClients = forClients == null ? this : forClients;
        writes = new RepeatedWrite(file.toString(), executors, QUORUM);
    }

    /** The file that only a keeper writes. */
    public static CheckedFile fileForClients(final StateFiles files, final NodeId node) {
        return new CheckedFile(files, "client_lease_" + node, Long.BYTES);
    }

    @Override
    public PromiseStore forClients() {
        return forClients;
    }

    /** The file of this node. */
    public static CheckedFile fileOf(final StateFiles files, final NodeId node) {
        return new CheckedFile(files, "promise_" + node, Long.BYTES);
    }

    @Override
    public boolean isFirstStart() {
        return isFirstStart;
    }

    @Override
    public long load() {
        return file.read()
                .map(ByteBuffer::getLong)
                .filter(ns -> ns > 0 && ns <= Pulse.TIME_MAX_NS)
                .orElse(0L);
    }

    /** Runs {@code onDone} after the first attempt, because a full disk must not cost the node its lease. */
    @Override
    public void store(final long promiseNs, final Runnable onDone) {
        final AtomicBoolean isFirstAttempt = new AtomicBoolean(true);
        writes.submit(() -> {
            try {
                file.write(content -> content.putLong(promiseNs));
            } catch (final IOException e) {
                if (isFirstAttempt.get()) {
                    QUORUM.error(
                            "As long as {} is not written, leave this node stopped for {} ms before you start it with"
                                    + " shorter timeouts",
                            file,
                            TimeUnit.NANOSECONDS.toMillis(promiseNs));
                }
                throw e;
            } finally {
                if (isFirstAttempt.getAndSet(false)) {
                    onDone.run();
                }
            }
        });
    }
}

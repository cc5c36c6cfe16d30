/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.nio.channels.FileLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What each process holds outside of itself, and the operating system would take from it when it ends. */
@InternalApi
public final class Handles {

    private final Strands strands;
    private final RunLog log;
    private final Map<Owner, List<AutoCloseable>> byOwner = new LinkedHashMap<>();

    Handles(final Strands strands, final RunLog log) {
        this.strands = strands;
        this.log = log;
    }

    /**
     * The running process holds this resource.
     *
     * @throws IllegalStateException if no process is running
     */
    public void add(final AutoCloseable resource) {
        if (strands.current().context.owner() == null) {
            throw new IllegalStateException("closeWithProcess() is for code that runs on a node or client");
        }
        onOpened(resource);
    }

    void onOpened(final AutoCloseable resource) {
        final Strand self = strands.current();
        // A connection is its caller's before the driver has returned it. The files of a database are not.
        final boolean isConnecting = self.outsideCalls == 1 && resource instanceof Connection;
        final Owner owner = (isConnecting ? self.inside : self.context).owner();
        if (owner != null) {
            final List<AutoCloseable> held = byOwner.computeIfAbsent(owner, none -> new ArrayList<>());
            held.removeIf(Handles::isClosed);
            held.add(resource);
        }
    }

    private static boolean isClosed(final AutoCloseable resource) {
        try {
            return resource instanceof Connection connection
                    ? connection.isClosed()
                    : resource instanceof FileLock lock && !lock.isValid();
        } catch (final SQLException unknown) {
            return false;
        }
    }

    /** Whether a process that has ended still holds anything. */
    boolean hasOrphans() {
        for (final Owner owner : byOwner.keySet()) {
            if (owner.phase() == Owner.Phase.ENDED) {
                return true;
            }
        }
        return false;
    }

    /** Each is closed by a task of its own, because a connection waits for the end of its running statement. */
    void releaseOrphans() {
        for (final Owner owner : List.copyOf(byOwner.keySet())) {
            if (owner.phase() == Owner.Phase.ENDED && byOwner.containsKey(owner)) {
                final List<AutoCloseable> held = byOwner.remove(owner);
                held.removeIf(Handles::isClosed);
                if (held.stream().anyMatch(Connection.class::isInstance)) {
                    log.add(owner, RunLog.Kind.HOLDER, "loses its JDBC connections, which roll back");
                }
                for (final AutoCloseable resource : held.reversed()) {
                    strands.run(Context.TEST, "the closing of a resource of " + owner.name(), () -> close(resource));
                }
            }
        }
    }

    /** The run is over, and must leave no lock to the next. */
    void releaseAll() {
        for (final List<AutoCloseable> held : byOwner.values()) {
            for (final AutoCloseable resource : held.reversed()) {
                try {
                    close(resource);
                } catch (final IllegalStateException afterTheVerdict) {
                    // The others are still to be closed, and the test has its result already.
                }
            }
        }
        byOwner.clear();
    }

    private static void close(final AutoCloseable resource) {
        try {
            if (resource instanceof Connection connection && !connection.isClosed()) {
                rollBack(connection);
            }
            if (!isClosed(resource)) {
                resource.close();
            }
        } catch (final SQLException gone) {
            // A pool complains if the connection behind its own has been closed first.
        } catch (final Exception e) {
            throw new IllegalStateException(resource.getClass().getName() + ".close() has thrown " + e, e);
        }
    }

    /** Some drivers commit when a connection is closed, and that of H2 ignores {@code abort}. */
    private static void rollBack(final Connection connection) {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        } catch (final SQLException gone) {
            // Closing it is all that is left to do.
        }
    }
}

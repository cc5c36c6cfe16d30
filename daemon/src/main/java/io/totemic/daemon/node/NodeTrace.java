/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.config.ClusterConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.node.ProbePair;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeProbe;
import io.totemic.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.Path;

/** The trace of a node, if one was requested. */
public final class NodeTrace implements AutoCloseable {

    private final TraceWriter writer;

    private NodeTrace(final TraceWriter writer) {
        this.writer = writer;
    }

    /**
     * Starts a trace.
     *
     * @param file the file to append to; null for no trace
     * @throws StartFailure if the file cannot be written
     */
    public static NodeTrace open(final Path file, final NodeId self, final ClusterConfig config) throws StartFailure {
        if (file == null) {
            return new NodeTrace(null);
        }
        try {
            return new NodeTrace(TraceWriter.append(file, self, config.totem().clusterName()));
        } catch (final IOException unwritable) {
            throw new StartFailure(ExitStatus.LOGGING, "the trace cannot be written: " + unwritable);
        }
    }

    /** The probe that records what the node does. */
    public NodeProbe probe() {
        return writer == null ? NodeProbe.NONE : writer;
    }

    /** The same, together with a flight recorder. */
    public NodeProbe probeWith(final FlightRecorder recorder) {
        return writer == null ? recorder : new ProbePair(writer, recorder);
    }

    /** Completes the trace. The node must have terminated. */
    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        }
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The first record in the file of a durable state. Big-endian:
 *
 * <pre>
 * format 1   version, replicas i32, name of the group in UTF-8
 * format 2   version, replicas i32, node i32, {@link ReplicaSet}, name of the group in UTF-8
 * </pre>
 *
 * @param version of the snapshot that follows
 * @param node that wrote the file; empty in format 1, and if an operator has adopted it
 */
public record StateLabel(
        int format, Version version, int replicas, Optional<NodeId> node, ReplicaSet set, String group) {
    /** The label of a replica. It has format 1, which all builds read, as long as that can say all that is known. */
    public static StateLabel of(
            final Version version, final int replicas, final NodeId node, final ReplicaSet set, final String group) {
        return set.equals(ReplicaSet.NONE)
                ? new StateLabel(1, version, replicas, Optional.empty(), set, group)
                : new StateLabel(2, version, replicas, Optional.of(node), set, group);
    }

    /** This label without an owner and nodes, so that any node of any cluster can use the state. */
    public StateLabel adopted() {
        return new StateLabel(2, version, 0, Optional.empty(), ReplicaSet.NONE, group);
    }

    /** Whether {@link #adopted} has made it. */
    public boolean isAdopted() {
        return format > 1 && node.isEmpty();
    }

    /** The record. */
    public byte[] encode() {
        final byte[] name = group.getBytes(StandardCharsets.UTF_8);
        final ByteBuffer buffer = ByteBuffer.allocate(
                Version.BYTES + Integer.BYTES + (format > 1 ? Integer.BYTES + set.sizeBytes() : 0) + name.length);
        version.encode(buffer).putInt(replicas);
        if (format > 1) {
            set.encode(buffer.putInt(node.map(NodeId::value).orElse(0)));
        }
        return buffer.put(name).array();
    }

    /**
     * Decodes the first record of a file in this format.
     *
     * @throws IllegalArgumentException if it is no label
     */
    public static StateLabel decode(final byte[] record, final int format) {
        final ByteBuffer buffer = ByteBuffer.wrap(record);
        try {
            return new StateLabel(
                    format,
                    Version.decode(buffer),
                    buffer.getInt(),
                    Optional.of(format > 1 ? buffer.getInt() : 0)
                            .filter(id -> id != 0)
                            .map(NodeId::new),
                    format > 1 ? ReplicaSet.decode(buffer) : ReplicaSet.NONE,
                    StandardCharsets.UTF_8.decode(buffer).toString());
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("its first record is too short", e);
        }
    }
}

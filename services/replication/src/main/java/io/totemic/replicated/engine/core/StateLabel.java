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
 * The first record in the file of a durable state. Big-endian: version, replicas i32, node i32, {@link ReplicaSet},
 * name of the group in UTF-8.
 *
 * @param version of the snapshot that follows
 * @param node that wrote the file; empty if an operator has adopted it
 */
public record StateLabel(Version version, int replicas, Optional<NodeId> node, ReplicaSet set, String group) {
    /** The label of a replica. */
    public static StateLabel of(
            final Version version, final int replicas, final NodeId node, final ReplicaSet set, final String group) {
        return new StateLabel(version, replicas, Optional.of(node), set, group);
    }

    /** This label without an owner and nodes, so that any node of any cluster can use the state. */
    public StateLabel adopted() {
        return new StateLabel(version, 0, Optional.empty(), ReplicaSet.NONE, group);
    }

    /** Whether {@link #adopted} has made it. */
    public boolean isAdopted() {
        return node.isEmpty();
    }

    /** The record. */
    public byte[] encode() {
        final byte[] name = group.getBytes(StandardCharsets.UTF_8);
        final ByteBuffer buffer =
                ByteBuffer.allocate(Version.BYTES + 2 * Integer.BYTES + set.sizeBytes() + name.length);
        version.encode(buffer).putInt(replicas).putInt(node.map(NodeId::value).orElse(0));
        return set.encode(buffer).put(name).array();
    }

    /**
     * Decodes the first record of a file.
     *
     * @throws IllegalArgumentException if it is no label
     */
    public static StateLabel decode(final byte[] record) {
        final ByteBuffer buffer = ByteBuffer.wrap(record);
        try {
            return new StateLabel(
                    Version.decode(buffer),
                    buffer.getInt(),
                    Optional.of(buffer.getInt()).filter(id -> id != 0).map(NodeId::new),
                    ReplicaSet.decode(buffer),
                    StandardCharsets.UTF_8.decode(buffer).toString());
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("its first record is too short", e);
        }
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.replicated.core.NewLife;
import java.time.Duration;

/**
 * How a state machine is replicated. All replicas need the same codecs. If they differ in {@code replicas} or {@code
 * newLife}, all follow the most cautious value.
 *
 * @param commands encodes commands
 * @param states encodes states, for replicas that lack them
 * @param replicas number of replicas when all are present, at most one on each node; 0 for one on each node of the
 *     cluster. A new state begins when so many are there, so the number must be more than half of the nodes that ever
 *     have one
 * @param chunkBytes length of the chunks in which a state is sent, one at a time, so that commands continue between
 *     them
 * @param waitingBytesMax maximum bytes of commands that wait to be sent. Beyond it, clients are answered
 *     {@code TryAgain}; a command longer than half of it is answered {@code Refused}
 * @param heldBackBytesMax maximum bytes of commands that a replica buffers while it waits for a state; beyond it, the
 *     replica requests a newer state
 * @param windowBytes how many bytes a replica may lag behind the ring before the ring is throttled
 * @param newLife what replicas do if the most recent state may be lost; null for the value of
 *     {@code totemic.replicas.new-life}
 * @param handOver maximum time for which a node that leaves waits until others have the state; null for the value of
 *     {@code totemic.replicas.hand-over}
 * @param logBytes 0 for a state that is in memory only; otherwise see {@link #durable(long)}
 */
public record ReplicationSettings<S, C>(
        PayloadCodec<C> commands,
        PayloadCodec<S> states,
        int replicas,
        int chunkBytes,
        int waitingBytesMax,
        int heldBackBytesMax,
        int windowBytes,
        NewLife newLife,
        Duration handOver,
        long logBytes) {

    private static final int MEBIBYTE = 1024 * 1024;

    /** The default settings: a {@linkplain #durable() durable} replica on each node, and chunks of 64 KiB. */
    public static <S, C> ReplicationSettings<S, C> of(final PayloadCodec<C> commands, final PayloadCodec<S> states) {
        return ofInMemory(commands, states).durable();
    }

    /** The same for a state that is gone when all nodes have ended. */
    public static <S, C> ReplicationSettings<S, C> ofInMemory(
            final PayloadCodec<C> commands, final PayloadCodec<S> states) {
        return new ReplicationSettings<>(
                commands, states, 0, 64 * 1024, 4 * MEBIBYTE, 64 * MEBIBYTE, 4 * MEBIBYTE, null, null, 0);
    }

    /** A copy with another number of replicas. */
    public ReplicationSettings<S, C> withReplicas(final int newReplicas) {
        return with(newReplicas, chunkBytes, newLife, handOver, logBytes);
    }

    /** A copy with another length of the chunks. */
    public ReplicationSettings<S, C> withChunkBytes(final int newChunkBytes) {
        return with(replicas, newChunkBytes, newLife, handOver, logBytes);
    }

    /** A copy with another behaviour if the most recent state may be lost. */
    public ReplicationSettings<S, C> withNewLife(final NewLife when) {
        return with(replicas, chunkBytes, when, handOver, logBytes);
    }

    /** A copy with another time limit for the hand-over of a node that leaves. */
    public ReplicationSettings<S, C> withHandOver(final Duration atMost) {
        return with(replicas, chunkBytes, newLife, atMost, logBytes);
    }

    /**
     * A copy for a state that survives the end of all nodes: a command is answered when more than half of the replicas
     * have it on disk, in the state directories of their nodes. A running cluster can change to this node by node; its
     * state is durable from when all its present replicas are set so.
     */
    public ReplicationSettings<S, C> durable() {
        return durable(8L * MEBIBYTE);
    }

    /**
     * Like {@link #durable()}, with another length than 8 MiB that the log of commands reaches at least before a
     * snapshot replaces it. A longer log means fewer snapshots and a slower start.
     *
     * @throws IllegalArgumentException unless it is positive
     */
    public ReplicationSettings<S, C> durable(final long newLogBytes) {
        if (newLogBytes < 1) {
            throw new IllegalArgumentException("logBytes is " + newLogBytes + ", must be at least 1");
        }
        return with(replicas, chunkBytes, newLife, handOver, newLogBytes);
    }

    /** Whether the state is kept on disk too. */
    public boolean isDurable() {
        return logBytes > 0;
    }

    /** A copy for other commands and states. */
    @InternalApi
    public <T, D> ReplicationSettings<T, D> with(final PayloadCodec<D> newCommands, final PayloadCodec<T> newStates) {
        return new ReplicationSettings<>(
                newCommands,
                newStates,
                replicas,
                chunkBytes,
                waitingBytesMax,
                heldBackBytesMax,
                windowBytes,
                newLife,
                handOver,
                logBytes);
    }

    private ReplicationSettings<S, C> with(
            final int newReplicas,
            final int newChunkBytes,
            final NewLife when,
            final Duration atMost,
            final long newLogBytes) {
        return new ReplicationSettings<>(
                commands,
                states,
                newReplicas,
                newChunkBytes,
                waitingBytesMax,
                heldBackBytesMax,
                windowBytes,
                when,
                atMost,
                newLogBytes);
    }
}

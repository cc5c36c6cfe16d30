/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/**
 * A configuration in which members can send new messages.
 *
 * @param ringId the ring
 * @param members its members, in ascending order
 * @param joined members that were not in the previous regular configuration together with this node
 * @param level the level of the oldest member; the same value at each member
 */
public record RegularConfiguration(RingId ringId, NodeSet members, NodeSet joined, Level level)
        implements Configuration {}

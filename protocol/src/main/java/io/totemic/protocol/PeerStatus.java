/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/**
 * Status of another node, as seen by this one.
 *
 * @param node the other node
 * @param isQuarantined whether it was heard when the ring was formed but could not join, or was lost too often
 * @param exclusions number of recent times that it was lost or could not join
 * @param holdNs time after its last exclusion during which it cannot join again, in ns
 * @param ignoredFrames number of its frames that were ignored
 */
public record PeerStatus(NodeId node, boolean isQuarantined, int exclusions, long holdNs, long ignoredFrames) {}

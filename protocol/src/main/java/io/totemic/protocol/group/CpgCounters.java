/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

/**
 * Counters of the group service of one node.
 *
 * @param localMembers members on this node
 * @param backlogBytes bytes that wait for those of them that do not keep up
 * @param throttlings how often the ring was throttled for them
 * @param isRingThrottled whether it is throttled at the moment
 * @param evicted members that were evicted from their group because they consumed nothing
 * @param restartedMessages large messages, of members here and elsewhere, that were restarted because a member joined
 * @param brokenChains large messages whose chunks did not add up
 * @param droppedMessages messages that no group service sends
 */
public record CpgCounters(
        int localMembers,
        long backlogBytes,
        long throttlings,
        boolean isRingThrottled,
        long evicted,
        long restartedMessages,
        long brokenChains,
        long droppedMessages) {}

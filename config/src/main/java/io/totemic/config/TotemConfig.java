/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.util.Map;
import java.util.Objects;

/**
 * Effective settings of the Totem protocol: values that are not configured are defaults or derived.
 *
 * <p>Source: corosync.conf(5), totem. {@code docs/reference/configuration.md} has defaults, ranges and effects.
 *
 * @param version always 2
 * @param clusterName name of the cluster; empty if not set
 * @param configuredTokenMs {@code token} as configured, or its default, before the coefficient is added
 * @param tokenCoefficientMs added to the token timeout for each node beyond the second
 * @param tokenMs effective token timeout
 * @param tokenWarningPercent percentage of the token timeout after which a late token is logged; 0 for never
 * @param tokenRetransmitsBeforeLoss number of retransmissions before a token is considered lost
 * @param tokenRetransmitMs time after which a token is retransmitted
 * @param holdMs time for which the representative holds the token of an idle ring
 * @param joinMs time after which a JOIN is repeated for the first time
 * @param sendJoinMs upper bound of the random delay before a JOIN
 * @param consensusMs time to reach consensus before a new round of GATHER
 * @param mergeMs idle time before merge detection
 * @param failRecvConst number of token visits without progress, although messages were expected, after which a node is
 *     considered failed
 * @param seqnoUnchangedConst number of rotations without messages after which the token is held
 * @param heartbeatFailuresAllowed number of heartbeats that may be missed; 0 disables the heartbeat
 * @param maxNetworkDelayMs network delay for which the heartbeat allows
 * @param heartbeatMs time after which a token that this node forwarded is considered lost; 0 if the heartbeat is
 *     disabled
 * @param windowSizeMessages maximum number of messages of the whole ring in one rotation
 * @param maxMessages maximum number of messages of one node in one token visit
 * @param acceleratedWindowMessages number of messages of a token visit that are sent after the token
 * @param missCountConst number of token visits before a missing message is requested again
 * @param netmtuBytes maximum length of a frame
 * @param cancelTokenHoldOnRetransmit whether a requested retransmission ends the token hold
 * @param mcastPort UDP port of the lowest link
 * @param configVersion version of the file, unsigned; 0 if it has none
 * @param silenceMs {@code totemic.silence}; 0 if it is off or has no effect
 * @param excludesSick {@code totemic.exclude_sick}
 */
public record TotemConfig(
        int version,
        String clusterName,
        int configuredTokenMs,
        int tokenCoefficientMs,
        int tokenMs,
        int tokenWarningPercent,
        int tokenRetransmitsBeforeLoss,
        int tokenRetransmitMs,
        int holdMs,
        int joinMs,
        int sendJoinMs,
        int consensusMs,
        int mergeMs,
        int failRecvConst,
        int seqnoUnchangedConst,
        int heartbeatFailuresAllowed,
        int maxNetworkDelayMs,
        int heartbeatMs,
        int windowSizeMessages,
        int maxMessages,
        int acceleratedWindowMessages,
        int missCountConst,
        int netmtuBytes,
        boolean cancelTokenHoldOnRetransmit,
        int mcastPort,
        long configVersion,
        int silenceMs,
        boolean excludesSick) {

    /** The {@code totemic.silence} of keepers, and of nodes of the builder, that set none. */
    @InternalApi
    public static final int USUAL_SILENCE_MS = 900;

    public TotemConfig {
        Objects.requireNonNull(clusterName, "clusterName");
        require(tokenMs >= TotemSection.MINIMUM_TIMER_MS, "tokenMs", tokenMs);
        require(tokenRetransmitMs >= TotemSection.MINIMUM_TIMER_MS, "tokenRetransmitMs", tokenRetransmitMs);
        require(holdMs < tokenMs, "holdMs", holdMs);
        require(heartbeatMs < tokenMs, "heartbeatMs", heartbeatMs);
        require(consensusMs >= joinMs, "consensusMs", consensusMs);
        require(windowSizeMessages >= 1, "windowSizeMessages", windowSizeMessages);
        require(maxMessages >= 1, "maxMessages", maxMessages);
    }

    /**
     * The settings of an empty section totem.
     *
     * @param nodeCount number of nodes of the ring, at least 1; determines the effective token timeout
     * @throws IllegalArgumentException if the count is below 1 or so large that the token timeout exceeds its range
     */
    public static TotemConfig defaults(final int nodeCount) {
        if (nodeCount < 1 || nodeCount > 1_000_000) {
            throw new IllegalArgumentException("nodeCount is " + nodeCount + ", must be 1..1000000");
        }
        return new TotemSection(
                        SectionValues.empty("totem"),
                        SectionValues.empty("totem.interface"),
                        0,
                        nodeCount,
                        SectionValues.empty("totemic"))
                .build();
    }

    /**
     * The effective values under the names of Corosync's runtime keys, {@code runtime.config.totem.*}. Times are in ms,
     * {@code token_warning} in percent; yes is 1. Corosync does not have {@code accelerated_window} and
     * {@code heartbeat}.
     *
     * @return unmodifiable, in the order in which the keys are listed
     */
    public Map<String, Long> runtimeKeys() {
        return RuntimeKeys.of(this);
    }

    /** These settings with the cluster, port and frames of {@code running}, which cannot change while a node runs. */
    TotemConfig withIdentityOf(final TotemConfig running, final int port) {
        return new TotemConfig(
                version,
                running.clusterName,
                configuredTokenMs,
                tokenCoefficientMs,
                tokenMs,
                tokenWarningPercent,
                tokenRetransmitsBeforeLoss,
                tokenRetransmitMs,
                holdMs,
                joinMs,
                sendJoinMs,
                consensusMs,
                mergeMs,
                failRecvConst,
                seqnoUnchangedConst,
                heartbeatFailuresAllowed,
                maxNetworkDelayMs,
                heartbeatMs,
                windowSizeMessages,
                maxMessages,
                acceleratedWindowMessages,
                missCountConst,
                running.netmtuBytes,
                cancelTokenHoldOnRetransmit,
                port,
                configVersion,
                silenceMs,
                excludesSick);
    }

    private static void require(final boolean holds, final String name, final int value) {
        if (!holds) {
            throw new IllegalArgumentException(
                    name + " is " + value + ", which is out of range or conflicts with another timeout");
        }
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

/**
 * What {@link Supervision} goes by.
 *
 * @param subject what runs, as it is called in log lines, for example {@code command}
 * @param policy whether the command is restarted after it has ended
 * @param maxRestarts restarts within any {@code windowNs}; one more, and the supervisor gives up
 * @param backOffNs the wait before a restart if there was none within the window; each restart there doubles it
 * @param graceNs the time between the warning and SIGKILL
 * @param heartbeatNs longest time between two heartbeats; 0 if none are expected
 * @param probeIntervalNs time from the start, and from the end of each probe, to the next one; 0 if there is no probe
 * @param probeTimeoutNs how long a probe may take
 * @param isQuorumRequired whether the command runs only while the node is quorate
 */
public record SupervisionSettings(
        String subject,
        RestartPolicy policy,
        int maxRestarts,
        long windowNs,
        long backOffNs,
        long graceNs,
        long heartbeatNs,
        long probeIntervalNs,
        long probeTimeoutNs,
        boolean isQuorumRequired) {}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

/**
 * The effective settings of one link. Source: corosync.conf(5), totem.interface.
 *
 * @param number 0 to 7
 * @param port UDP port of all nodes on this link
 * @param priority in passive mode, the highest is preferred
 * @param pingIntervalMs time between the answers that count towards {@code pongCount}
 * @param pingTimeoutMs time without an answer after which the link is down
 * @param pingPrecision number of samples in the mean latency
 * @param pongCount answers after which a link that was down is up
 * @param steadyMs a link that fails again before it has been up for this time is flapping
 */
public record LinkConfig(
        int number,
        int port,
        int priority,
        int pingIntervalMs,
        int pingTimeoutMs,
        int pingPrecision,
        int pongCount,
        int steadyMs) {
    /** Links are numbered from 0 to one less than this. */
    public static final int LINKS_MAX = 8;

    public LinkConfig {
        if (number < 0 || number >= LINKS_MAX) {
            throw new IllegalArgumentException("linknumber is " + number + ", must be 0..7");
        }
        if (pingIntervalMs < 1 || pingTimeoutMs < 1 || pingPrecision < 1 || pongCount < 1 || steadyMs < 1) {
            throw new IllegalArgumentException("times and counts of link " + number + " must be at least 1");
        }
    }

    /** A link with the defaults for a token timeout of 3 s. */
    public static LinkConfig of(final int number, final int port) {
        return new LinkConfig(number, port, 1, 750, 1500, 2048, 2, 2000);
    }

    LinkConfig withPort(final int newPort) {
        return new LinkConfig(
                number, newPort, priority, pingIntervalMs, pingTimeoutMs, pingPrecision, pongCount, steadyMs);
    }
}

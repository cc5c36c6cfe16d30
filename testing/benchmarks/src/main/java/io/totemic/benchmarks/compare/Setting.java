/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import java.util.List;

/**
 * What all rings that are up at the same time have in common.
 *
 * @param isEncrypted AES-256-GCM in Totemic, aes256 with sha256 in Corosync
 * @param mtuBytes of the links between the nodes
 * @param nodes of each ring
 */
public record Setting(boolean isEncrypted, int mtuBytes, int nodes) {

    /** The MTU of Ethernet without jumbo frames. */
    public static final int ETHERNET_MTU_BYTES = 1500;

    /** Over knet Corosync forms new rings without a cause on a small machine if the timeout is shorter. */
    static final String[] TOKEN = {"token: 1000", "token_coefficient: 0"};

    /** The timeout of a file that sets none. */
    static final List<String> DEFAULT_TOKEN = List.of("token: 3000", "token_coefficient: 650");

    private static final long LEAST_FORM_LIMIT_S = 90;
    private static final long FORM_LIMIT_OF_NODE_S = 20;

    /** What {@link #DEFAULT_TOKEN} amounts to in a ring of this size. */
    static int defaultTokenMs(final int nodes) {
        return 3000 + 650 * Math.max(0, nodes - 2);
    }

    /** How long a ring may take to form: all nodes start on the cores of one machine, and compile at the same time. */
    long formLimitS() {
        return Math.max(LEAST_FORM_LIMIT_S, FORM_LIMIT_OF_NODE_S * nodes);
    }

    @Override
    public String toString() {
        return "crypto " + (isEncrypted ? "on" : "off") + ", MTU " + mtuBytes;
    }
}

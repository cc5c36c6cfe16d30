/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import java.nio.ByteBuffer;
import java.util.List;

/** The accounts, as one node or one client of a system sees them. Each call blocks until it is confirmed. */
interface Bank {
    int ACCOUNTS = 1_000;

    long OPENING_BALANCE = 1_000_000;

    /** Creates all accounts. */
    void open() throws Exception;

    /** Moves one unit, and tries until that has succeeded. */
    void transfer(int from, int to, Tactic tactic) throws Exception;

    /** A linearizable read of all accounts, in the order of their numbers. */
    List<Long> balances() throws Exception;

    static byte[] bytesOf(final long balance) {
        return ByteBuffer.allocate(Long.BYTES).putLong(balance).array();
    }

    static long balanceOf(final byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }
}

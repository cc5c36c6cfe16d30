/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

/** Result codes for clients, with the numbers of corotypes.h. */
public enum ClientError {
    OK(1),
    LIBRARY(2),
    TIMEOUT(5),
    TRY_AGAIN(6),
    INVALID_PARAM(7),
    NO_MEMORY(8),
    BUSY(10),
    ACCESS(11),
    NOT_EXIST(12),
    NAME_TOO_LONG(13),
    EXIST(14),
    NO_RESOURCES(18),
    NOT_SUPPORTED(19),
    FAILED_OPERATION(21),
    MESSAGE_ERROR(22),
    TOO_BIG(26),
    NO_SECTIONS(27);

    private final int number;

    ClientError(final int number) {
        this.number = number;
    }

    /** Corosync's number. */
    public int number() {
        return number;
    }
}

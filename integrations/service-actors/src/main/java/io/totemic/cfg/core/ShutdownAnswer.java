/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg.core;

/** The result of a request to shut the node down. */
public enum ShutdownAnswer {
    /** The node shuts down. */
    SHUTTING_DOWN,
    /** A client was against it, or has not answered. */
    REFUSED,
    /** Clients are already being asked because of an earlier request. */
    ASKED_BEFORE
}

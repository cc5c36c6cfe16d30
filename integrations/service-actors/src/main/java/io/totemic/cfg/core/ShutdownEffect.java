/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg.core;

/** What the vote on a shutdown asks its actor to do, in this order. */
public sealed interface ShutdownEffect {

    /** Ask this voter, or notify it that the time to answer is over. */
    record Ask(long voter, ShutdownKind kind, boolean isOver) implements ShutdownEffect {}

    /** Answer the client that requested the shutdown. */
    record Answer(long requester, ShutdownAnswer answer) implements ShutdownEffect {}

    /** Shut the node down. */
    record ShutDown() implements ShutdownEffect {}
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/** The result of a change requested by an operator. */
public sealed interface VoteChange {

    /** All members applied the change at the same position in the total order. */
    record Made(QuorumVerdict verdict) implements VoteChange {}

    /** Nothing was changed. {@code rule} gives the reason as one clause. */
    record Refused(String rule) implements VoteChange {}

    /** No votes are counted at the moment because a configuration is being formed. Nothing was sent. */
    record TryAgain(String why) implements VoteChange {}
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.group.GroupMember;

/**
 * Identifies one attempt of the members to agree.
 *
 * @param ringSeq sequence number of the ring on which it was opened; distinguishes the rounds of a member from those of
 *     a member with the same name before its node died
 * @param opener the member that opened the round
 * @param number distinguishes the rounds of one opener
 */
public record Round(long ringSeq, GroupMember opener, long number) {}

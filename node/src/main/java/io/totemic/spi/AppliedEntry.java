/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.group.GroupMember;
import java.util.Optional;
import java.util.function.Function;

/**
 * An entry of the log that a replica has applied, for the test kit.
 *
 * @param version equal on all replicas that apply this entry
 * @param isCertain false if the others may give its place to another entry; else equal versions have equal states
 * @param whole the state after it, with what the replica remembers of its callers
 * @param before the state of the machine itself, before the entry
 * @param after the same after it
 * @param command null if the entry has given the machine none, as for a repetition or a change of the members
 * @param result what the machine has answered to the command
 * @param sender of the command
 * @param clients finds the client that a member stands for
 */
@InternalApi
public record AppliedEntry(
        Object version,
        boolean isCertain,
        Object whole,
        Object before,
        Object after,
        Object command,
        Object result,
        GroupMember sender,
        Function<GroupMember, Optional<GuestView>> clients) {}

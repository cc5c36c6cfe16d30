/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.TotemicNode;
import io.totemic.replicated.StateKind;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Keeps a new prefix from hiding data. A <i>bare name</i> is one that the application has written without its prefix.
 * The state with the prefix is not created while the cluster has one of the same kind under the bare name.
 *
 * <p>Source: {@code docs/decisions/0174-no-empty-state-in-place-of-data.md}.
 */
public final class BareNames {

    private BareNames() {}

    /** Why the state {@code name} must not be created; empty if it may be, or exists. The node needs quorum. */
    public static CompletionStage<Optional<String>> refusalOf(
            final TotemicNode node, final StateKind kind, final String name, final String bareName) {
        return node.groups().thenApply(directory -> {
            final Set<String> groups = groupsOn(node);
            directory.forEach((group, members) -> {
                if (!members.isEmpty()) {
                    groups.add(group);
                }
            });
            return refusalAmong(groups, kind, name, bareName);
        });
    }

    /** The states that are open on this node, or that its keeper has found on the disk. */
    public static Set<String> groupsOn(final TotemicNode node) {
        final NodeServices services = NodeServices.of(node);
        final Set<String> groups = new HashSet<>(services.openStates().heldGroups());
        groups.addAll(services.registry().keeping().stored());
        return groups;
    }

    /** Like {@link #refusalOf}, in a cluster that has these groups. */
    public static Optional<String> refusalAmong(
            final Set<String> groups, final StateKind kind, final String name, final String bareName) {
        if (groups.contains(kind.groupOf(name)) || !groups.contains(kind.groupOf(bareName))) {
            return Optional.empty();
        }
        final String noun = kind.noun();
        return Optional.of(noun + " " + name + " is not created, because the cluster has " + noun + " " + bareName
                + ", whose data the prefix would hide. To go on with that " + noun + ", name it \"../" + bareName
                + "\". To begin a new one, or to copy the data into it, name it in full: \"" + name + "\"");
    }
}

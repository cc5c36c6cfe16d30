/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.ClusterView;
import io.totemic.TotemicNode;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.StateKind;
import io.totemic.storage.RecordFiles;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Applies the rule of {@link BareNames} to the states that the application of a node opens. Their replicas ask here
 * before they join their groups. Safe from any thread.
 */
public final class HiddenStates {

    /** What a replica that is about to begin must do. */
    public sealed interface Verdict {}

    /** The prefix hides nothing. */
    public record Begin() implements Verdict {}

    /** The node has no quorum, so it cannot tell yet. */
    public record AskAgain() implements Verdict {}

    /** The prefix would hide a state. */
    public record Refuse(String reason) implements Verdict {}

    /** For each group that has not begun yet, the group that it would be without the prefix. */
    private final Map<String, String> bareGroups = new ConcurrentHashMap<>();

    /** The application opens this group by its bare name. */
    public void onOpening(final String group, final String bareGroup) {
        bareGroups.put(group, bareGroup);
    }

    /** The application has named this group in full, or the group is known to hide nothing. */
    public void forget(final String group) {
        bareGroups.remove(group);
    }

    /** Whether the replica of this group must ask for a verdict. */
    public boolean mayHide(final String group) {
        return bareGroups.containsKey(group);
    }

    /** Completes once the node has started. */
    public CompletionStage<Verdict> verdictOn(final TotemicNode node, final String group) {
        final String bareGroup = bareGroups.get(group);
        final NodeResources resources = NodeServices.of(node).resources();
        return resources.files().names().thenCompose(own -> {
            if (bareGroup == null || own.contains(RecordFiles.nameOf(group))) {
                return CompletableFuture.completedFuture(new Begin());
            }
            return node.view().thenCompose(view -> verdictOn(node, view, group, bareGroup));
        });
    }

    private static CompletionStage<Verdict> verdictOn(
            final TotemicNode node, final ClusterView view, final String group, final String bareGroup) {
        if (!view.verdict().isQuorate()) {
            return CompletableFuture.completedFuture(new AskAgain());
        }
        if (StateTypes.of(group).map(StateType::holdsData).orElse(true)) {
            return NodeServices.of(node)
                    .resources()
                    .inventory()
                    .thenCompose(ofRing -> verdictAmong(node, ofRing.files().keySet(), group, bareGroup));
        }
        return mayHaveHolderWithoutPrefix(view)
                ? verdictAmong(node, Set.of(), group, bareGroup)
                : CompletableFuture.completedFuture(new Begin());
    }

    /** Only for 0.6, whose singletons, for example, have no prefix. One of them must not run beside ours. */
    @MixedWith(Level.V0_6)
    private static boolean mayHaveHolderWithoutPrefix(final ClusterView view) {
        return !view.membership().level().prefixesAllNames();
    }

    private static CompletionStage<Verdict> verdictAmong(
            final TotemicNode node, final Collection<String> files, final String group, final String bareGroup) {
        return node.groups().thenApply(directory -> {
            final Set<String> present = new HashSet<>();
            Stream.of(group, bareGroup)
                    .filter(each -> files.contains(RecordFiles.nameOf(each)) || directory.containsKey(each))
                    .forEach(present::add);
            final StateKind kind = StateTypes.kindOf(group);
            final Optional<String> refusal =
                    BareNames.refusalAmong(present, kind, kind.nameOf(group), kind.nameOf(bareGroup));
            return refusal.<Verdict>map(Refuse::new).orElseGet(Begin::new);
        });
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.spi.Keeping;
import io.totemic.spi.StateTypes;
import java.util.List;

/**
 * Body of {@code GET /cluster/status}. Times are in ms since 1970.
 *
 * @param verdict the state of the cluster in one sentence
 * @param level whether an operator has to do something: ok, warning or critical
 * @param atMs when this was written
 * @param node the node that answers
 * @param ring the ring of this node
 * @param quorum whether there is quorum
 * @param nodes all nodes of the nodelist and of the ring, in ascending order
 * @param links links that fail, and nodes that are kept away; one sentence each
 * @param groups the groups of the cluster, and the replicas on this node
 * @param changes what has happened to the cluster last, latest first
 * @param warnings what else may need attention; one sentence each
 * @param budgets the memory for replicated state, and for the clients of this node
 */
@JsonPropertyOrder({
    "verdict",
    "level",
    "atMs",
    "node",
    "ring",
    "quorum",
    "nodes",
    "links",
    "groups",
    "changes",
    "warnings",
    "budgets"
})
public record StatusView(
        String verdict,
        String level,
        long atMs,
        long node,
        Ring ring,
        Quorum quorum,
        List<Node> nodes,
        List<String> links,
        List<Group> groups,
        List<Change> changes,
        List<String> warnings,
        List<Budget> budgets) {

    static final String OK = "ok";
    static final String WARNING = "warning";
    static final String CRITICAL = "critical";

    /**
     * A ring.
     *
     * @param cluster name of the cluster; may be empty
     * @param state OPERATIONAL, GATHER, COMMIT or RECOVERY
     * @param ringId id of the last ring; null before the first
     * @param link number of the link that the nodes use
     */
    @JsonPropertyOrder({"cluster", "state", "ringId", "link"})
    public record Ring(String cluster, String state, String ringId, int link) {}

    /**
     * Whether there is quorum.
     *
     * @param state pending, quorate or not quorate
     * @param sinceMs when the node has gained or lost it; 0 if it has not decided yet
     * @param explanation one sentence
     * @param mayFail how many members may fail at once, whichever they are, without a loss of quorum; null if that is
     *     not known
     * @param mayFailWithDevice the same if the quorum device votes for the others; null unless it votes now
     */
    @JsonPropertyOrder({"state", "sinceMs", "explanation", "mayFail", "mayFailWithDevice"})
    public record Quorum(String state, long sinceMs, String explanation, Integer mayFail, Integer mayFailWithDevice) {}

    /**
     * A node.
     *
     * @param isUp whether it is on the ring
     * @param sinceMs since when it has been on the ring, or absent; 0 if that is not known
     * @param isSeen whether it has been on the ring since this node started
     * @param isKeeper whether it is a keeper; for an absent node, whether this node has last seen it as one
     * @param version such as {@code 0.5.0 (1cdd8fcd)}; null if the node is absent or has not said it
     */
    @JsonPropertyOrder({"nodeId", "name", "addresses", "votes", "isUp", "sinceMs", "isSeen", "isKeeper", "version"})
    public record Node(
            long nodeId,
            String name,
            List<String> addresses,
            int votes,
            boolean isUp,
            long sinceMs,
            boolean isSeen,
            boolean isKeeper,
            String version) {

        /** How sentences call it. */
        String title() {
            return "node " + nodeId + (name.isEmpty() ? "" : " (" + name + ")");
        }
    }

    /**
     * A group.
     *
     * @param members number of members
     * @param nodes where they are
     * @param replica state of the replica on this node: {@code serves}, or why it does not; null if there is none
     */
    @JsonPropertyOrder({"name", "members", "nodes", "replica", "title", "kind", "noun", "stateName", "isInternal"})
    public record Group(String name, int members, List<Long> nodes, String replica) {

        /** As the application knows it: {@code map payments} for the group {@code totemic.map/payments}. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String title() {
            // Pacemaker counts the NUL of a C string as a part of the name.
            return isState() ? StateTypes.titleOf(name) : name.replaceFirst("\\x00\\z", "");
        }

        /** The kind of its state as routes name it, such as {@code map}; null for a group without a state. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String kind() {
            return isState() ? StateTypes.kindOf(name).label() : null;
        }

        /** The same for a sentence, such as {@code lock table}. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String noun() {
            return isState() ? StateTypes.kindOf(name).noun() : null;
        }

        /** The name that the application has given its state; null for a group without a state. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String stateName() {
            return isState() ? StateTypes.kindOf(name).nameOf(name) : null;
        }

        /** Whether the nodes use it only among themselves, so that it tells an operator nothing. */
        @JsonProperty(value = "isInternal", access = JsonProperty.Access.READ_ONLY)
        public boolean isInternal() {
            return name.equals(Keeping.KEEPERS)
                    || name.equals(Keeping.VOTERS)
                    || StateTypes.kindOf(name).label().equals("planning");
        }

        private boolean isState() {
            return replica != null || StateTypes.of(name).isPresent();
        }
    }

    /**
     * A budget of memory.
     *
     * @param name {@code state} or {@code clients}
     * @param refusals requests on this node for which it had no room
     */
    @JsonPropertyOrder({"name", "usedBytes", "limitBytes", "refusals"})
    public record Budget(String name, long usedBytes, long limitBytes, long refusals) {
        static final String STATE = "state";
        static final String CLIENTS = "clients";
    }

    /** Something that has happened, in one sentence. */
    @JsonPropertyOrder({"atMs", "text"})
    public record Change(long atMs, String text) {}

    public StatusView {
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
        groups = List.copyOf(groups);
        changes = List.copyOf(changes);
        warnings = List.copyOf(warnings);
        budgets = budgets == null ? List.of() : List.copyOf(budgets);
    }

    /** The same without the groups that have a replica on this node. */
    public StatusView withoutOwnStates() {
        final List<Group> others =
                groups.stream().filter(group -> group.replica() == null).toList();
        return new StatusView(
                verdict, level, atMs, node, ring, quorum, nodes, links, others, changes, warnings, budgets);
    }
}

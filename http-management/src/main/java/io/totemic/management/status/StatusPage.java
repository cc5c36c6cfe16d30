/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.protocol.Shown;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a {@link StatusView} as text for a terminal of 80 columns. */
public final class StatusPage {

    private static final int NAME_MAX = 24;
    private static final int COLUMN_MAX = 36;
    private static final int GROUPS_MAX = 12;

    private final StatusView view;
    private final Times times;
    private final TerminalText text;

    private StatusPage(final StatusView view, final ZoneId zone, final boolean isColoured) {
        this.view = view;
        times = new Times(view.atMs(), zone);
        text = new TerminalText(isColoured);
    }

    /** The text, which ends with a line feed. */
    public static String of(final StatusView view, final ZoneId zone, final boolean isColoured) {
        return new StatusPage(view, zone, isColoured).write();
    }

    private String write() {
        text.line(levelColour(), "", view.verdict());
        section("Warnings", view.warnings());
        states();
        nodes();
        quorum();
        section("Links", view.links());
        groups();
        changes();
        return text.toString();
    }

    private String levelColour() {
        return switch (view.level()) {
            case StatusView.OK -> TerminalText.GREEN;
            case StatusView.WARNING -> TerminalText.YELLOW;
            default -> TerminalText.RED;
        };
    }

    private void nodes() {
        text.title(
                view.ring().cluster().isEmpty()
                        ? "Nodes"
                        : "Nodes of cluster " + view.ring().cluster());
        final List<String> names = view.nodes().stream()
                .map(node -> clipped(node.name(), NAME_MAX))
                .toList();
        final List<String> addresses = view.nodes().stream()
                .map(node -> Shown.text(String.join(" ", node.addresses())))
                .toList();
        final int nameWidth = width(names);
        final int addressWidth = width(addresses);
        for (int i = 0; i < view.nodes().size(); i++) {
            final StatusView.Node node = view.nodes().get(i);
            final String row = String.format(
                    "%s%4d  %s%s%2d vote%s  ",
                    TerminalText.INDENT,
                    node.nodeId(),
                    padded(names.get(i), nameWidth),
                    padded(addresses.get(i), addressWidth),
                    node.votes(),
                    node.votes() == 1 ? " " : "s");
            text.line(
                    node.isUp() ? TerminalText.PLAIN : TerminalText.RED,
                    row,
                    (node.isKeeper() ? "keeper, " : "") + state(node));
        }
        versions();
    }

    /** One line for each version, unless the node that answers is older than 0.5 and knows none. */
    private void versions() {
        if (view.nodes().stream().allMatch(node -> node.version() == null)) {
            return;
        }
        final Map<String, List<String>> nodesByVersion = new TreeMap<>();
        view.nodes().stream()
                .filter(StatusView.Node::isUp)
                .forEach(node -> nodesByVersion
                        .computeIfAbsent(
                                node.version() == null ? "unknown" : Shown.text(node.version()),
                                any -> new ArrayList<>())
                        .add(String.valueOf(node.nodeId())));
        nodesByVersion.forEach((version, nodes) -> text.indented(
                "version " + version + (nodes.size() == 1 ? " on node " : " on nodes ") + String.join(" ", nodes)));
    }

    private String state(final StatusView.Node node) {
        final String time = node.sinceMs() == 0 ? "" : " for " + times.since(node.sinceMs());
        return node.isUp()
                ? "up" + time + (node.nodeId() == view.node() ? ", this node" : "")
                : node.isSeen() ? "absent" + time : "absent, never seen";
    }

    private void quorum() {
        text.title("Quorum");
        final StatusView.Quorum quorum = view.quorum();
        final String state = switch (quorum.state()) {
            case "pending" -> "undecided, because a ring is being formed; before that: ";
            case "quorate" -> "yes" + sinceText() + ": ";
            default -> "no" + sinceText() + ": ";
        };
        text.indented(state + quorum.explanation());
        if (quorum.mayFail() == null) {
            return;
        }
        final boolean doesDeviceHelp =
                quorum.mayFailWithDevice() != null && quorum.mayFailWithDevice() > quorum.mayFail();
        if (quorum.mayFail() > 0 || !doesDeviceHelp) {
            text.indented(margin(quorum.mayFail()));
        }
        if (doesDeviceHelp) {
            text.indented(margin(quorum.mayFailWithDevice()) + ", if the quorum device votes for the rest");
        }
    }

    private static String margin(final int mayFail) {
        return switch (mayFail) {
            case 0 -> "it may be lost with the next node that fails";
            case 1 -> "any one node may still fail";
            default -> "any " + mayFail + " nodes may still fail at once";
        };
    }

    private String sinceText() {
        return view.quorum().sinceMs() == 0
                ? ""
                : " for " + times.since(view.quorum().sinceMs());
    }

    /** First, because the operator of an application looks for these; first those that do not serve, then data. */
    private void states() {
        final List<StatusView.Group> states = view.groups().stream()
                .filter(group -> group.kind() != null && !group.isInternal())
                .sorted(Comparator.comparing((StatusView.Group group) ->
                                group.replica() == null || group.replica().equals("serves"))
                        .thenComparing(group -> StateTypes.of(group.name())
                                .filter(StateType::holdsData)
                                .isEmpty())
                        .thenComparing(group -> StateTypes.kindOf(group.name()).noun()))
                .toList();
        final String used = view.budgets().stream()
                .filter(budget -> budget.name().equals(StatusView.Budget.STATE) && budget.limitBytes() > 0)
                .map(budget -> ", " + Sizes.of(budget.usedBytes(), budget.limitBytes()))
                .collect(Collectors.joining());
        rows("Replicated state" + used, states, StatusPage::replica);
    }

    private void groups() {
        rows(
                "Groups",
                view.groups().stream()
                        .filter(group -> group.kind() == null && !group.isInternal())
                        .toList(),
                StatusPage::members);
    }

    /** Names are never cut, because they often differ only at their ends. */
    private void rows(
            final String title, final List<StatusView.Group> groups, final Function<StatusView.Group, String> facts) {
        if (groups.isEmpty()) {
            return;
        }
        text.title(title);
        final List<String> names = groups.stream()
                .limit(GROUPS_MAX)
                .map(group -> Shown.text(group.title()))
                .toList();
        final int width =
                width(names.stream().filter(name -> name.length() <= COLUMN_MAX).toList());
        for (int i = 0; i < names.size(); i++) {
            final String name = names.get(i);
            text.line(
                    TerminalText.PLAIN,
                    TerminalText.INDENT + padded(name, Math.max(width, name.length())),
                    facts.apply(groups.get(i)));
        }
        if (groups.size() > names.size()) {
            text.indented("and " + (groups.size() - names.size()) + " more");
        }
    }

    private static String members(final StatusView.Group group) {
        return group.members() == 0
                ? "no members"
                : StatusPicture.count(group.members(), "member") + " on node"
                        + (group.nodes().size() == 1 ? " " : "s ")
                        + group.nodes().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static String replica(final StatusView.Group group) {
        if (group.replica() == null) {
            return "not open here; " + members(group);
        }
        return group.replica().equals("serves")
                ? "serves; " + members(group)
                : "does not serve here: " + group.replica() + "; " + members(group);
    }

    private void changes() {
        if (!view.changes().isEmpty()) {
            text.title("Changes, latest first");
            view.changes()
                    .forEach(change -> text.line(
                            TerminalText.PLAIN,
                            TerminalText.INDENT + times.at(change.atMs()) + TerminalText.INDENT,
                            change.text()));
        }
    }

    private void section(final String title, final List<String> sentences) {
        if (!sentences.isEmpty()) {
            text.title(title);
            sentences.forEach(sentence -> text.indented(sentence));
        }
    }

    private static int width(final List<String> column) {
        return column.stream().mapToInt(String::length).max().orElse(0);
    }

    private static String padded(final String value, final int width) {
        return width == 0 ? "" : value + " ".repeat(width - value.length()) + TerminalText.INDENT;
    }

    private static String clipped(final String value, final int width) {
        final String shown = Shown.text(value);
        return shown.length() <= width ? shown : Shown.beginning(shown, width - 1) + "…";
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.totemic.budget.Fill;
import io.totemic.management.status.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Turns the items of lists into what a table shows: nodes by their names, sizes with their limits, times. */
final class ForPeople {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private static final Set<String> LEFT_OUT_IF_NONE =
            Set.of("failing", "unattended", "late", "oldestSeconds", "put", "done", "failed", "died");

    private final JsonNode status;
    private final Map<Long, String> names = new HashMap<>();

    /** {@code status} is that of the node; an empty one if it has not answered. */
    ForPeople(final JsonNode status) {
        this.status = status;
        status.path("nodes")
                .forEach(node -> names.put(
                        node.path("nodeId").asLong(), node.path("name").asText()));
    }

    /** A copy of an item, with the columns of its table. */
    JsonNode row(final JsonNode item) {
        final ObjectNode row = item.deepCopy();
        for (final String field : List.of("holders", "waiters", "candidates", "active", "standby")) {
            final ArrayNode nodes = row.putArray(field);
            final JsonNode clients = item.path(field.replaceFirst("s$", "") + "Clients");
            item.path(field).forEach(node -> nodes.add(nameOf(node, clients.path(nodes.size()))));
        }
        row.put("leader", nameOf(item.path("leader"), item.path("leaderClient")));
        row.put("holder", nameOf(item.path("holder"), item.path("client")));
        row.put("node", nameOf(item.path("node")));
        row.put("age", spanOf(item.path("ageMs")));
        row.put("heartbeat", spanOf(item.path("heartbeatAgeMs")));
        row.put("since", timeOf(item.path("sinceMs")));
        row.put("due", timeOf(item.path("dueMs")));
        final ArrayNode counts = row.putArray("counts");
        item.path("counts").forEachEntry((name, count) -> {
            if (name.equals("nextRunSeconds")) {
                counts.add("nextRun="
                        + timeOf(LongNode.valueOf(TimeUnit.SECONDS.toMillis(count.asLong())))
                                .replace(' ', 'T'));
            } else if (count.asLong() != 0 || !LEFT_OUT_IF_NONE.contains(name)) {
                counts.add(name + "=" + count);
            }
        });
        row.put("died", timeOf(item.path("diedMs")));
        row.set("entries", item.get("size"));
        if (item.path("isLeftToKeepers").asBoolean() && item.path("isServing").asBoolean()) {
            row.put("reason", "only keepers have it open");
        }
        row.put(
                "size",
                sizeOf(
                        item.hasNonNull("usedBytes") ? item.get("usedBytes") : item.path("bytes"),
                        item.path("limitBytes")));
        return row;
    }

    private static String timeOf(final JsonNode ms) {
        return ms.isNumber() ? TIME.format(Instant.ofEpochMilli(ms.asLong()).atZone(ZoneId.systemDefault())) : "";
    }

    private static String spanOf(final JsonNode ms) {
        return ms.isNumber()
                ? Duration.ofSeconds(TimeUnit.MILLISECONDS.toSeconds(ms.asLong()))
                        .toString()
                        .substring(2)
                        .toLowerCase(Locale.ROOT)
                : "";
    }

    /** The client for which the node acts, or else the node. */
    private String nameOf(final JsonNode node, final JsonNode client) {
        return client.isTextual() ? client.asText() : nameOf(node);
    }

    private String nameOf(final JsonNode node) {
        if (!node.isNumber()) {
            return "";
        }
        final String name = names.getOrDefault(node.asLong(), "");
        return name.isEmpty() ? node.asText() : name;
    }

    private static String sizeOf(final JsonNode bytes, final JsonNode limit) {
        if (!bytes.isNumber()) {
            return "";
        }
        return limit.isNumber() ? Sizes.of(bytes.asLong(), limit.asLong()) : Fill.of(bytes.asLong());
    }

    /** How much of the budget all states use; empty if the node does not say. */
    Optional<String> budget() {
        return status.path("budgets")
                .valueStream()
                .filter(budget -> budget.path("name").asText().equals("state"))
                .findFirst()
                .map(budget -> "All state together: " + sizeOf(budget.path("usedBytes"), budget.path("limitBytes"))
                        + (budget.path("refusals").asLong() > 0
                                ? ", " + budget.path("refusals") + " calls refused"
                                : ""));
    }
}

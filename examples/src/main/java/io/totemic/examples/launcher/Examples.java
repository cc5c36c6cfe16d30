/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.launcher;

import io.totemic.examples.alerts.AlertsNode;
import io.totemic.examples.chat.ChatNode;
import io.totemic.examples.counter.CounterNode;
import io.totemic.examples.idempotency.PaymentsNode;
import io.totemic.examples.leader.LeaderNode;
import io.totemic.examples.mails.MailsNode;
import io.totemic.examples.orders.OrderBookNode;
import io.totemic.examples.ratelimit.RateLimitNode;
import io.totemic.examples.roles.ImportNode;
import io.totemic.examples.settings.SettingsNode;
import io.totemic.examples.singleton.SingletonNode;
import io.totemic.examples.supervised.ThermometerNode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Starts one node of an example: {@code ./totemic example NAME NODE ...}. */
public final class Examples {

    /** The main method of one example. */
    @FunctionalInterface
    private interface Example {
        void run(String[] arguments) throws Exception;
    }

    private static final Map<String, Example> ALL = new TreeMap<>(Map.ofEntries(
            Map.entry("alerts", AlertsNode::main),
            Map.entry("chat", ChatNode::main),
            Map.entry("counter", CounterNode::main),
            Map.entry("idempotency", PaymentsNode::main),
            Map.entry("leader", LeaderNode::main),
            Map.entry("mails", MailsNode::main),
            Map.entry("orders", OrderBookNode::main),
            Map.entry("ratelimit", RateLimitNode::main),
            Map.entry("roles", ImportNode::main),
            Map.entry("settings", SettingsNode::main),
            Map.entry("singleton", SingletonNode::main),
            Map.entry("supervised", ThermometerNode::main)));

    private Examples() {}

    /** Expects the name of the example, followed by the arguments of that example. */
    public static void main(final String[] arguments) throws Exception {
        final Example example = arguments.length == 0 ? null : ALL.get(arguments[0].toLowerCase(Locale.ROOT));
        if (example == null || arguments.length < 2 || !arguments[1].matches("[123]")) {
            // The script starts the example for Spring Boot itself, from another module.
            System.err.println("usage: ./totemic example {" + String.join("|", ALL.keySet())
                    + "|spring} {1|2|3} [more], one terminal for each node; see docs/develop/choosing.md");
            System.exit(2);
        } else {
            example.run(Arrays.copyOfRange(arguments, 1, arguments.length));
        }
    }
}

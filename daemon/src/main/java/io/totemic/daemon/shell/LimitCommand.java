/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static io.totemic.replicated.StateLimits.KEPT;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.totemic.budget.Fill;
import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.LimitCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.replicated.StateLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows or changes the limits that are stored with a map, a queue or a topic. */
@Command(
        name = "limit",
        description = {
            "Show or set how large a map or queue may grow, or what a topic retains.",
            "A limit that is left out stays as it is."
        })
public final class LimitCommand extends EntryCommand {
    @Option(names = "--kind", paramLabel = "KIND", description = "What MAP names: map (the default), queue or topic.")
    private String kind = "map";

    @Option(names = "--size", paramLabel = "SIZE", description = "Such as 512KiB or 4MiB.")
    private String size;

    @Option(names = "--events", paramLabel = "N", description = "How many events a topic retains.")
    private Integer events;

    @Option(names = "--age", paramLabel = "TIME", description = "How long a topic retains an event, such as 90m or 7d.")
    private String age;

    @Option(names = "--default", description = "Remove all stored limits.")
    private boolean isDefault;

    @Option(names = "--accept-data-loss", description = "Events beyond the new limits of a topic are lost at once.")
    private boolean isAccepted;

    /** Null if the limits are only shown. */
    private StateLimits wanted;

    private StateName state;

    @Override
    ClientBuilder prepare(final ClientBuilder builder) throws IOException {
        if (!List.of("map", "queue", "topic").contains(kind)) {
            throw new IllegalArgumentException("--kind is " + kind + ", must be map, queue or topic");
        }
        state = StateName.parse(kind + "/" + name());
        final boolean hasLimits = size != null || events != null || age != null;
        if (isDefault && hasLimits) {
            throw new IllegalArgumentException("give either --default or limits");
        }
        final boolean isLossless = !isAccepted && kind.equals("topic");
        if (isDefault) {
            wanted = new StateLimits(0, 0, 0, isLossless);
        } else if (hasLimits) {
            wanted = new StateLimits(
                    size == null ? KEPT : amountOf("--size", size, "4MiB", text -> text.getBytes("it")),
                    events == null ? KEPT : amountOf("--events", events.toString(), "1000", text -> text.getLong("it")),
                    age == null ? KEPT : amountOf("--age", age, "7d", text -> text.getDuration("it", TimeUnit.SECONDS)),
                    isLossless);
        }
        if (wanted != null) {
            // The call refuses limits that this kind of state cannot have, which is a mistake in the options.
            final var _ = new LimitCall.SetLimits(state, false, null, wanted);
        }
        return super.prepare(builder);
    }

    /** A limit of 0 would mean the default, which nobody who writes it expects. */
    private static int amountOf(
            final String option, final String text, final String example, final ToLongFunction<Config> reader) {
        final String rule = option + " is " + text + ", must be a positive amount such as " + example;
        try {
            final long amount = reader.applyAsLong(ConfigFactory.parseMap(Map.of("it", text)));
            if (amount <= 0) {
                throw new IllegalArgumentException(rule);
            }
            if (amount > Integer.MAX_VALUE) {
                throw new IllegalArgumentException(option + " is " + text + ", which is too much. A state has at most"
                        + " 1GiB, and a topic at most " + Integer.MAX_VALUE + " events or seconds");
            }
            return (int) amount;
        } catch (final ConfigException unreadable) {
            throw new IllegalArgumentException(rule, unreadable);
        }
    }

    @Override
    int run(final TotemicClient client) throws ExecutionException, InterruptedException {
        if (wanted != null) {
            await(client.setLimits(state, wanted));
        }
        print(state + ": "
                + describe(
                        Objects.requireNonNullElse(wanted, StateLimits.ALL_KEPT).over(await(client.limitsOf(state)))));
        return ExitStatus.OK;
    }

    private static String describe(final StateLimits limits) {
        return (limits.bytes() == 0 ? "the default size" : "at most " + Fill.of(limits.bytes()))
                + (limits.events() == 0 ? "" : ", at most " + limits.events() + " events")
                + (limits.ageSeconds() == 0 ? "" : ", each for " + limits.ageSeconds() + " s");
    }
}

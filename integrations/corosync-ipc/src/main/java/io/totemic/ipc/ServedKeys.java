/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapRefusal;
import io.totemic.cmap.core.CmapValue;
import io.totemic.ipc.core.tool.CmapInput;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * The configuration map of the clients of an actor system, for those who use it without Corosync's protocol. Safe from
 * any thread.
 */
public final class ServedKeys implements Extension {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The id of the extension. */
    public static final class Id extends ExtensionId<ServedKeys> {

        private static final Id INSTANCE = new Id();

        @Override
        public ServedKeys createExtension(final ActorSystem<?> system) {
            return new ServedKeys(system);
        }
    }

    private final ActorSystem<?> system;
    private volatile ActorRef<Cmap.Command> cmap;

    private ServedKeys(final ActorSystem<?> system) {
        this.system = system;
    }

    /** The map of this actor system, which has no keys before clients are served. */
    public static ServedKeys get(final ActorSystem<?> system) {
        return Id.INSTANCE.apply(system);
    }

    /** The actor of the map ends if the sockets cannot be opened. */
    void serve(final ActorRef<Cmap.Command> served, final CompletionStage<?> listening) {
        cmap = served;
        listening.whenComplete((done, failure) -> {
            if (failure != null && served.equals(cmap)) {
                cmap = null;
            }
        });
    }

    /**
     * The values of all keys that begin with {@code prefix}, as people read them. Fails with an
     * {@code IllegalStateException} if no clients are served.
     *
     * @param isStatistics whether the keys are those of the counters instead of the configuration
     */
    public CompletionStage<SortedMap<String, String>> read(final boolean isStatistics, final String prefix) {
        final Cmap.Name map = isStatistics ? Cmap.Name.STATISTICS : Cmap.Name.CONFIGURATION;
        return ask(replyTo -> new Cmap.List(map, prefix, replyTo)).thenApply(answer -> {
            final TreeMap<String, String> texts = new TreeMap<>();
            ((Cmap.Listed) answer).values().forEach((key, value) -> texts.put(key, value.text()));
            return texts;
        });
    }

    /** Sets a key as {@code corosync-cmapctl -s} does, but refuses a number that the tool would cut or wrap. */
    public CompletionStage<Cmap.Answer> set(final String key, final String type, final String text) {
        final CmapValue value = CmapInput.of(type, text).value();
        return value == null || !isExact(value, text)
                ? CompletableFuture.completedFuture(new Cmap.Refused(CmapRefusal.VALUE_RULE))
                : ask(replyTo -> new Cmap.Set(Cmap.Name.CONFIGURATION, key, value, replyTo));
    }

    private static boolean isExact(final CmapValue value, final String text) {
        return switch (value.type()) {
            case BINARY -> true;
            case FLOAT, DOUBLE ->
                text.matches("-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?")
                        && Double.isFinite(Double.parseDouble(value.text()));
            default -> value.text().equals(text);
        };
    }

    /** Whether clients are served, so that there is a map. */
    public boolean isServed() {
        return cmap != null;
    }

    /** Sets a key as the node does, also one that users may not change. Does nothing if no clients are served. */
    public void publish(final String key, final CmapValue value) {
        final ActorRef<Cmap.Command> served = cmap;
        if (served != null) {
            served.tell(Cmap.Publish.of(key, value));
        }
    }

    /** Deletes a key. */
    public CompletionStage<Cmap.Answer> delete(final String key) {
        return ask(replyTo -> new Cmap.Delete(Cmap.Name.CONFIGURATION, key, replyTo));
    }

    private CompletionStage<Cmap.Answer> ask(final Function<ActorRef<Cmap.Answer>, Cmap.Command> request) {
        final ActorRef<Cmap.Command> served = cmap;
        if (served == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("it has no configuration map, because it serves no Corosync clients"));
        }
        return AskPattern.ask(served, request::apply, TIMEOUT, system.scheduler());
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.typesafe.config.ConfigFactory;
import io.totemic.UnsendableMessageException;
import io.totemic.payload.KeySamples.Kind;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Prints a line "key KIND SEED BYTES" for each sample. System properties configure Pekko. */
final class PrintKeys {
    private PrintKeys() {}

    /** Has the names of {@code Tile}'s accessors. Whichever of these is loaded first decides their order there. */
    static final class FirstU {
        public int getUPos() {
            return 0;
        }

        public void setUPos(final int ignored) {}
    }

    static final class FirstV {
        public int getVPos() {
            return 0;
        }

        public void setVPos(final int ignored) {}
    }

    /** The arguments are the number of seeds, and classes to load first. */
    public static void main(final String[] arguments) throws ClassNotFoundException {
        for (int i = 1; i < arguments.length; i++) {
            Class.forName(arguments[i]);
        }
        final ActorSystem<Void> system = system("");
        try {
            lines(system, Integer.parseInt(arguments[0])).forEach(System.out::println);
        } finally {
            system.terminate();
        }
    }

    static ActorSystem<Void> system(final String settings) {
        return ActorSystem.create(
                Behaviors.empty(),
                "keys",
                ConfigFactory.load(ConfigFactory.parseString(KeySamples.BINDINGS + settings)));
    }

    static List<String> lines(final ActorSystem<?> system, final int seeds) {
        final List<String> lines = new ArrayList<>();
        KeySamples.kinds().forEach(kind -> add(system, kind, seeds, lines));
        return lines;
    }

    private static <T> void add(
            final ActorSystem<?> system, final Kind<T> kind, final int seeds, final List<String> lines) {
        final SerializedPayloads<T> codec = new SerializedPayloads<>(system, kind.type());
        for (int seed = 0; seed < seeds; seed++) {
            String bytes;
            try {
                bytes = HexFormat.of().formatHex(codec.encodeKey(kind.key(seed)));
            } catch (final UnsendableMessageException e) {
                bytes = "refused: " + e.getMessage().lines().findFirst().orElse("");
            }
            lines.add("key " + kind.name() + " " + seed + " " + bytes);
        }
    }
}

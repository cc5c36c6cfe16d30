/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.systemtests.harness.Child;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** An application with a durable map, a lock table, and a singleton for which it is the only candidate. */
@Command(name = "outage-member", hidden = true, description = "A child of a scenario.")
public final class OutageMemberCommand implements Callable<Integer> {
    static final String SINGLETON_STARTED = "SINGLETON-STARTED";
    static final String SINGLETON_STOPPED = "SINGLETON-STOPPED";

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private long nodeId;

    @Override
    public Integer call() throws Exception {
        final ClusterConfig config = ClusterConfig.load(configFile);
        NodeLogging.configure(config.logging(), System.err);
        final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "outages");
        final Totemic totemic = Totemic.get(system);
        totemic.start(TotemicSettings.of(config, NodeId.of(nodeId)))
                .toCompletableFuture()
                .get();
        final ReplicatedMap<String, byte[]> map =
                ReplicatedMap.open(totemic, "written", MapSettings.of(String.class, byte[].class));
        final LockHolder holder = new LockHolder(Locks.open(totemic, "contested"));
        system.systemActorOf(
                ClusterSingleton.create(totemic, "of-" + nodeId, OutageMemberCommand::singleton),
                "singleton",
                Props.empty());
        final LightWriter writer = new LightWriter(() -> map.put("key", new byte[LightWriter.VALUE_BYTES])
                .handle((version, failure) -> failure == null)
                .toCompletableFuture()
                .join());
        final HeavyLoad load = new HeavyLoad(totemic);
        Child.obey(words -> {
            switch (words[0]) {
                case "WRITER" -> writer.turn(words[1]);
                case "HOLD" -> holder.hold(words[1]);
                case "INHERIT" -> holder.inherit(words[1]);
                case "SATURATE" ->
                    Child.report("SATURATED " + load.saturate(map, Duration.ofMillis(Long.parseLong(words[1]))));
                case "OPEN" -> Child.report("OPENED " + load.reopenLargeMap());
                case "FILL" -> Child.report("FILLED " + load.fillLargeMap());
                default -> throw Child.unknown(words);
            }
        });
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get();
        return 0;
    }

    private static Behavior<Void> singleton() {
        return Behaviors.setup(context -> {
            Child.report(SINGLETON_STARTED);
            return Behaviors.receive(Void.class)
                    .onSignal(PostStop.class, signal -> {
                        Child.report(SINGLETON_STOPPED);
                        return Behaviors.same();
                    })
                    .build();
        });
    }
}

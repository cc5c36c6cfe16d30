/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.aeron.AssemblerTarget;
import io.totemic.aeron.DatagramTarget;
import io.totemic.client.credentials.PemTarget;
import io.totemic.config.KeyFileTarget;
import io.totemic.cpg.core.ChunksTarget;
import io.totemic.daemon.recorder.RecordingTarget;
import io.totemic.lock.engine.TableTargets;
import io.totemic.management.access.ClientTokensTarget;
import io.totemic.map.engine.MapTargets;
import io.totemic.membership.RingIdFileTarget;
import io.totemic.post.core.PostTarget;
import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.queue.engine.QueueTarget;
import io.totemic.queue.engine.ScheduleTarget;
import io.totemic.quorum.core.TallyTarget;
import io.totemic.replicated.engine.BackupTarget;
import io.totemic.replicated.engine.core.ReplicaTarget;
import io.totemic.roles.core.RoleTarget;
import io.totemic.topic.engine.TopicTargets;
import io.totemic.totem.core.BarrierTarget;
import io.totemic.totem.core.PacketTarget;
import io.totemic.totem.keys.core.KeyMessageTarget;
import io.totemic.totem.link.core.GateTarget;
import io.totemic.totem.reload.core.ReloadMessageTarget;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * All targets by name. Targets for package-private decoders are in packages of the same names, the others in this one.
 */
public final class FuzzTargets {

    private static final SortedMap<String, Supplier<FuzzTarget>> TARGETS = Collections.unmodifiableSortedMap(targets());

    private FuzzTargets() {}

    private static SortedMap<String, Supplier<FuzzTarget>> targets() {
        final TreeMap<String, Supplier<FuzzTarget>> targets = new TreeMap<>();
        targets.put("envelope-clear", ClearEnvelopeTarget::new);
        targets.put("envelope-aes256", () -> new SealedEnvelopeTarget(CipherSuite.AES_256_GCM));
        targets.put("envelope-chacha20", () -> new SealedEnvelopeTarget(CipherSuite.CHACHA20_POLY1305));
        targets.put("frame", FrameTarget::new);
        targets.put("handshake", HandshakeTarget::new);
        targets.put("gate", GateTarget::new);
        targets.put("datagram", DatagramTarget::new);
        targets.put("assembler", AssemblerTarget::new);
        targets.put("packet", PacketTarget::new);
        targets.put("barrier", BarrierTarget::new);
        targets.put("tally", TallyTarget::new);
        targets.put("keys", KeyMessageTarget::new);
        targets.put("reload", ReloadMessageTarget::new);
        targets.put("cpg", CpgTarget::new);
        targets.put("join-list", JoinListTarget::new);
        targets.put("chunks", ChunksTarget::new);
        targets.put("client-ring", ClientRingTarget::new);
        targets.put("client-request", ClientRequestTarget::new);
        targets.put("replica", ReplicaTarget::new);
        targets.put("budget", AnnouncementTarget::new);
        targets.put("client-calls", ClientCallsTarget::new);
        targets.put("client-tokens", ClientTokensTarget::new);
        targets.put("pem", PemTarget::new);
        targets.put("map-command", MapTargets::commands);
        targets.put("map-result", MapTargets::results);
        targets.put("map-state", MapTargets::states);
        targets.put("map-numbered", MapTargets::numberedCommands);
        targets.put("map-sessions", MapTargets::sessions);
        targets.put("roles", RoleTarget::new);
        targets.put("post", PostTarget::new);
        targets.put("queue", QueueTarget::new);
        targets.put("schedule", ScheduleTarget::new);
        targets.put("topic-command", TopicTargets::commands);
        targets.put("topic-result", TopicTargets::results);
        targets.put("topic-state", TopicTargets::states);
        targets.put("table-change", TableTargets::changes);
        targets.put("table-state", TableTargets::states);
        targets.put("corosync-conf", CorosyncConfTarget::new);
        targets.put("hocon", HoconTarget::new);
        targets.put("key-file", KeyFileTarget::new);
        targets.put("ring-id-file", RingIdFileTarget::new);
        targets.put("state-directory", StateDirectoryTarget::new);
        targets.put("state-file", StateFileTarget::new);
        targets.put("node-log", NodeLogTarget::new);
        targets.put("trace", TraceTarget::new);
        targets.put("recorder", RecordingTarget::new);
        targets.put("backup", BackupTarget::new);
        targets.put("inventory", InventoryTarget::new);
        targets.put("scenario", ScenarioTarget::new);
        return targets;
    }

    /** The names of all targets, in order. */
    public static Iterable<String> names() {
        return TARGETS.keySet();
    }

    /** Whether there is a target with this name. */
    public static boolean exists(final String name) {
        return TARGETS.containsKey(name);
    }

    /**
     * Creates a target.
     *
     * @throws IllegalArgumentException if there is none with this name
     */
    public static FuzzTarget create(final String name) {
        final Supplier<FuzzTarget> target = TARGETS.get(name);
        if (target == null) {
            throw new IllegalArgumentException("target is " + name + ", must be one of " + TARGETS.keySet());
        }
        return target.get();
    }
}

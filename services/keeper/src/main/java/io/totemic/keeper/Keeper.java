/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Makes a node hold a replica of each map, queue or the like that another member of its ring opens, and of each that
 * it has on disk. The keeper ends with its node.
 *
 * <p>Safe from any thread. Source: {@code docs/decisions/0111-keepers.md}.
 */
public final class Keeper {

    private final Desk desk;
    private final ActorRef<KeeperActor.Command> actor;

    private Keeper(final TotemicNode node, final Keeping.Host host) {
        NodeServices.of(node).registry().keeping().begin(host);
        NodeServices.of(node).budget().onKeeping();
        desk = new Desk(NodeServices.of(node));
        actor = node.services().spawn(KeeperActor.create(node, desk), "totemic-keeper");
    }

    /** Makes this node, real or simulated, a keeper, also if it has kept states only beside an application so far. */
    public static Keeper start(final TotemicNode node) {
        final Keeper keeper = of(node, Keeping.Host.DAEMON);
        final Keeping keeping = NodeServices.of(node).registry().keeping();
        if (keeping.host() != Keeping.Host.DAEMON) {
            keeping.begin(Keeping.Host.DAEMON);
            keeper.actor.tell(new KeeperActor.Promoted());
        }
        return keeper;
    }

    /** A node has only one, because each piece of news about a state is taken only once. */
    private static Keeper of(final TotemicNode node, final Keeping.Host host) {
        return NodeServices.of(node).resources().only(Keeper.class, () -> new Keeper(node, host));
    }

    /**
     * Makes the node of an application hold the maps, queues and topics that the application does not have open, unless
     * the node has a keeper already.
     */
    @InternalApi
    public static void startBesideApplication(final TotemicNode node) {
        final var _ = of(node, Keeping.Host.APPLICATION);
    }

    /**
     * Opens a state on behalf of a client, whereupon the other keepers follow. Does not wait: the state is open a
     * moment later. A map that nobody has is created as a durable one, even if it has just been destroyed.
     *
     * @param group such as {@code totemic.map/NAME}
     * @return why the keeper refuses; empty if it does not
     */
    public Optional<String> keep(final String group) {
        return desk.request(Objects.requireNonNull(group, "group"), () -> actor.tell(new KeeperActor.Look()));
    }
}

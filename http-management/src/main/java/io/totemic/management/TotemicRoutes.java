/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Totemic;
import io.totemic.config.ClusterConfig;
import io.totemic.management.access.AccessSettings;
import io.totemic.spi.NodeServices;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettingsImpl;

/**
 * The page and the routes of the application's node, on the server of Pekko Management.
 *
 * <pre>{@code
 * pekko.management.http.routes.totemic = "io.totemic.management.TotemicRoutes"
 * }</pre>
 *
 * <p>The server may run before the node; the routes appear when the node is started. They change nothing. HTTPS,
 * passwords and probes are those of Pekko Management. The keys of locks need its password. So do the names of states
 * and clients, except on loopback with {@code pekko.http.server.remote-address-attribute = on}.
 */
public final class TotemicRoutes implements ManagementRouteProvider {

    private final ActorSystem<?> system;
    private NodeRoutes routes;

    /** Created by Pekko Management. */
    public TotemicRoutes(final ExtendedActorSystem system) {
        this.system = Adapter.toTyped(system);
    }

    @Override
    public Route routes(final ManagementRouteProviderSettings settings) {
        final Totemic totemic = Totemic.get(system);
        NodeServices.of(totemic).startedWith().thenAccept(cluster -> begin(totemic, cluster, serverOf(settings)));
        final String prefix = system.settings().config().getString("totemic.management.path-prefix");
        final Route all = Directives.extractUnmatchedPath(this::find);
        return prefix.isEmpty() ? all : Directives.pathPrefix(PathMatchers.separateOnSlashes(prefix), () -> all);
    }

    /** Only the class behind these settings tells whether there is a password. */
    private static RouteGuard.Server serverOf(final ManagementRouteProviderSettings settings) {
        return settings instanceof ManagementRouteProviderSettingsImpl all
                        && (all.javadslAuth().isDefined() || all.scaladslAuth().isDefined())
                ? RouteGuard.Server.PEKKO_MANAGEMENT_WITH_PASSWORD
                : RouteGuard.Server.PEKKO_MANAGEMENT;
    }

    private synchronized void begin(
            final Totemic totemic, final ClusterConfig cluster, final RouteGuard.Server server) {
        if (routes == null) {
            final NodeRoutes begun = new NodeRoutes(
                    system,
                    NodeParts.of(totemic),
                    ServedCluster.of(cluster, KeyMap.NONE),
                    ManagementSettings.defaults().viewTimeout(),
                    new RouteGuard(system, AccessSettings.READ_ONLY, server));
            system.getWhenTerminated().thenRun(begun::close);
            routes = begun;
        }
    }

    private synchronized Route find(final String path) {
        return routes == null
                ? Directives.reject()
                : routes.find(path).map(routes::forOwnOrigin).orElseGet(Directives::reject);
    }
}

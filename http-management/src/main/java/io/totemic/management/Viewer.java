/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.clientprotocol.StateName;
import io.totemic.gateway.Rights;
import io.totemic.spi.StateTypes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * Who asks, as far as that decides what a response shows. Equal viewers may share a response.
 *
 * @param rights they see the names that these may read
 */
record Viewer(Standing standing, Rights rights) {

    enum Standing {
        /** On another host, without credentials. */
        STRANGER,
        /** On the loopback interface, without credentials. */
        LOCAL,
        CLIENT,
        OPERATOR
    }

    static final Viewer STRANGER = new Viewer(Standing.STRANGER, new Rights("", List.of(), 0));
    static final Viewer LOCAL = new Viewer(Standing.LOCAL, Rights.ALL);
    static final Viewer OPERATOR = new Viewer(Standing.OPERATOR, Rights.ALL);

    /** {@link RouteGuard} sets it in each request that it admits. */
    static final AttributeKey<Viewer> KEY = AttributeKey.create("totemic-viewer", Viewer.class);

    static Viewer ofClient(final Rights rights) {
        return new Viewer(Standing.CLIENT, rights);
    }

    static Viewer of(final HttpRequest request) {
        return request.getAttribute(KEY).orElse(STRANGER);
    }

    /** The route for the viewer of each request. */
    static Route extract(final Function<Viewer, Route> route) {
        return Directives.extractRequest(request -> route.apply(of(request)));
    }

    /** Whether they also see what belongs to no prefix, such as the names of clients. */
    boolean seesAll() {
        return rights.mayRead("");
    }

    /** Whether they see what only this host knows: its programs, and the checks and meters of its application. */
    boolean seesHost() {
        return standing == Standing.LOCAL || standing == Standing.OPERATOR;
    }

    boolean hasCredentials() {
        return standing == Standing.CLIENT || standing == Standing.OPERATOR;
    }

    /** Whether they see this group, or the state in it. */
    boolean sees(final String group) {
        return rights.mayRead(StateTypes.kindOf(group).nameOf(group));
    }

    /** Those of these groups that they see. */
    <T> SortedMap<String, T> visibleOf(final SortedMap<String, T> groups) {
        final SortedMap<String, T> visible = new TreeMap<>(groups);
        visible.keySet().removeIf(group -> !sees(group));
        return visible;
    }

    /** All clients share one table, in which the keys have the prefixes. */
    boolean seesLock(final String table, final String key) {
        return table.equals(StateName.LOCKS.group()) ? rights.mayRead(key) : sees(table);
    }
}

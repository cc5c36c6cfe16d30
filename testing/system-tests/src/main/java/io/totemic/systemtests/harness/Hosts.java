/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.util.List;
import java.util.stream.Stream;

/** Where the nodes of a cluster run: on addresses of the loopback interface, or each in a network namespace. */
public interface Hosts extends AutoCloseable {

    /** 127.0.0.1, .2 and so on, which need no set-up and no rights. */
    Hosts LOOPBACK = node -> "127.0.0." + node;

    /** The same, with a second link over 127.0.1.1, .2 and so on. */
    Hosts LOOPBACK_WITH_TWO_LINKS = new Hosts() {
        @Override
        public String address(final int node) {
            return addressOn(0, node);
        }

        @Override
        public int links() {
            return 2;
        }

        @Override
        public String addressOn(final int link, final int node) {
            return "127.0." + link + "." + node;
        }
    };

    /** The address of a node. */
    String address(int node);

    /** The number of networks that join the nodes. */
    default int links() {
        return 1;
    }

    /** The address of a node on one of them. */
    default String addressOn(final int link, final int node) {
        return address(node);
    }

    /** What a command begins with that is to run where the node is. */
    default List<String> in(final int node) {
        return List.of();
    }

    /** Removes what was set up. */
    @Override
    default void close() {}

    /** This command, to be run on the host of this node. */
    default List<String> on(final int node, final List<String> command) {
        return Stream.concat(in(node).stream(), command.stream()).toList();
    }
}

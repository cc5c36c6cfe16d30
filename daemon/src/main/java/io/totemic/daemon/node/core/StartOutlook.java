/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node.core;

import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigProblem;
import io.totemic.config.NextStart;
import io.totemic.config.ProtectionConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.message.KeyState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Says what a restart would do to a running node, given what is on its disk.
 *
 * @param running the configuration that is in force
 * @param keys the key state of the node
 */
public record StartOutlook(NodeId self, ConfigEdition running, KeyState keys) {

    private static final String RELOAD = "run corosync-cfgtool -R";

    /** A start would end with this error, which says how to mend it. */
    public static NextStart failure(final String error) {
        return new NextStart(NextStart.Outcome.FAILS, "this node would not start again: " + error);
    }

    /** The file cannot be parsed. The problem is not quoted: it may show a line with the key, and status is public. */
    public static NextStart mistake(final ConfigProblem first) {
        return failure(first.file() + " has a mistake" + (first.line() == 0 ? "" : " in line " + first.line())
                + "; correct what totemic node --check -c " + first.file() + " reports");
    }

    /**
     * What a start with a valid file would do; empty if there is nothing to warn of.
     *
     * @param keyIds the keys that a start would find, that of the key file first; none without encryption
     * @param refusal why the last reload has not applied this file; empty if no reload has read it
     */
    public Optional<NextStart> with(
            final ConfigEdition next, final List<Integer> keyIds, final Optional<String> refusal) {
        if (next.config().nodeList().find(self).isEmpty()) {
            return Optional.of(failure("the nodelist in " + next.file() + " does not have node " + self
                    + "; put it back, or stop this node if it is to be removed or to get another id"));
        }
        final boolean isKeyOther = keys.active() != 0 && !keyIds.isEmpty() && !keyIds.contains(keys.active());
        final ProtectionConfig protection = next.config().protection();
        // A node that does not encrypt can take on any settings for encryption.
        final ConfigEdition before = keys.active() == 0 ? running.with(protection) : running;
        final boolean isTurnedOn = keys.active() == 0 && protection.isOn();
        if (running.config().nodeList().nodes().size() > 1) {
            final List<String> separating = before.keysThatSeparate(next);
            if (!separating.isEmpty()) {
                return cutOff(next.file() + " has changed in " + String.join(" and ", separating)
                        + "; undo that, or stop all nodes before you start any");
            }
            if (isTurnedOn) {
                return Optional.of(new NextStart(
                        NextStart.Outcome.CUT_OFF,
                        "a restart would cut this node off from nodes that cannot encrypt: " + next.file()
                                + " turns encryption on, but frames are not encrypted yet; give all hosts that file"
                                + " and the same key, and " + RELOAD));
            }
            if (isKeyOther) {
                return cutOff(protection.key() + " has key " + ClusterKey.idText(keyIds.get(0))
                        + ", but key " + ClusterKey.idText(keys.active())
                        + " is in use; put that key back, or give all hosts the new one and " + RELOAD);
            }
        }
        return refusal.filter(why ->
                        isKeyOther || isTurnedOn || !before.changesTo(next).isEmpty())
                .map(why -> new NextStart(
                        NextStart.Outcome.DIFFERS,
                        "a restart would apply " + next.file() + " on this node alone, which the last reload has not"
                                + " applied (" + why + "); undo the change, or complete it on all hosts."
                                + " If the others have applied it, restart this node"));
    }

    /** What a start would do if the file has replaced all addresses of this node by some that this host lacks. */
    public Optional<NextStart> withAddressesOf(final ConfigEdition next, final Predicate<String> isHere) {
        final List<String> addresses = addressesIn(next);
        if (addresses.isEmpty()
                || addresses.stream().anyMatch(addressesIn(running)::contains)
                || addresses.stream().anyMatch(isHere)) {
            return Optional.empty();
        }
        return cutOff(next.file() + " lists it at " + Shown.text(String.join(" and ", addresses))
                + ", which this host does not have; correct the nodelist, or give the host that address");
    }

    private List<String> addressesIn(final ConfigEdition edition) {
        return edition.config().nodeList().find(self).stream()
                .flatMap(node -> node.ringAddresses().stream())
                .filter(address -> !address.isEmpty())
                .toList();
    }

    private static Optional<NextStart> cutOff(final String cause) {
        return Optional.of(new NextStart(
                NextStart.Outcome.CUT_OFF, "a restart would cut this node off from the running nodes: " + cause));
    }
}

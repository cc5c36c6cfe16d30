/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Links that pass everything on to others. Subclasses override methods to observe or to disturb the traffic. */
public abstract class PassingLinks implements Links {

    private final Links links;

    /** Passes everything on to {@code links}. */
    protected PassingLinks(final Links links) {
        this.links = links;
    }

    @Override
    public void multicastData(final DirectBuffer buffer, final int offset, final int length) {
        links.multicastData(buffer, offset, length);
    }

    @Override
    public boolean sendToken(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        return links.sendToken(peer, buffer, offset, length);
    }

    @Override
    public void broadcastControl(final DirectBuffer buffer, final int offset, final int length) {
        links.broadcastControl(buffer, offset, length);
    }

    @Override
    public void sendControl(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        links.sendControl(peer, buffer, offset, length);
    }

    @Override
    public void sendBulk(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        links.sendBulk(peer, buffer, offset, length);
    }

    @Override
    public int bulkBytes() {
        return links.bulkBytes();
    }

    @Override
    public void change(final LinkPlan plan) {
        links.change(plan);
    }

    @Override
    public void flush() {
        links.flush();
    }

    @Override
    public int drive() {
        return links.drive();
    }

    @Override
    public int pollData(final Receiver receiver, final int limitFrames) {
        return links.pollData(receiver, limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver receiver, final int limitFrames) {
        return links.pollTokenAndControl(receiver, limitFrames);
    }

    @Override
    public void onLastWill(final Consumer<LastWill> heir) {
        links.onLastWill(heir);
    }

    @Override
    public void onFailover(final Consumer<NodeId> listener) {
        links.onFailover(listener);
    }

    @Override
    public void resubscribe() {
        links.resubscribe();
    }

    @Override
    public boolean sleep(final long waitNs) {
        return links.sleep(waitNs);
    }

    @Override
    public void wake() {
        links.wake();
    }

    @Override
    public void close() {
        links.close();
    }

    @Override
    public FrameCounts frameCounts() {
        return links.frameCounts();
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The same cases on Totemic, on Corosync and on JGroups, in turn, on one machine. Start at {@code CompareCommand};
 * {@code MeasuredCase} says what is measured, {@code Measurement} measures it, {@code ComparisonTable} shows it.
 *
 * <p>The same for all: a member on every node that receives everything, with 64-bit counters and a hash of the
 * order. The rate of a run is the mean of the nodes, between two readings of each node's counter. Messages carry
 * the number of their run, so that a late one is not counted in the next. A run begins when each member has
 * received a message of its own, since the system measured before may have starved this ring, and ends when
 * everything is delivered, or after ten seconds.
 *
 * <ul>
 *   <li>Totemic: a {@code MemberListener} with a window of 4 MiB on a thread of its own; {@code totemic-actor} has
 *       an actor, {@code totemic-loop} a listener on the ring loop. The writer keeps at most 2 MiB undelivered.
 *   <li>Corosync: Debian's daemon and a client in C over libcpg, one thread to dispatch and one to send. knet
 *       finds the MTU by itself, udpu is given {@code netmtu} and cannot encrypt.
 *   <li>JGroups: {@code tcp.xml} or {@code udp.xml} of its jar without the state transfer, SEQUENCER where the
 *       jar's own {@code sequencer.xml} has it, 512 MiB and the parallel collector. Node 1 is the sequencer. Not
 *       encrypted. Where its flow control stalls, what was delivered counts.
 * </ul>
 *
 * <p>Latency is self-delivery. Where sends are scheduled it runs from when the send was due, and includes what the
 * sender's thread woke up too late; beside it stands the latency from the call of send. JVMs are warmed up
 * before each case.
 *
 * <p>With {@code bench scale --against} one ring runs at a time, since a token that is never held takes the
 * processor from all else. Totemic's rotation is the time between two tokens that node 1 sends. Corosync's is a
 * mean: the time divided by the tokens that node 1 received ({@code stats.srp.orf_token_rx}), which counts tokens
 * that were sent again too.
 */
package io.totemic.benchmarks.compare;

/**
 * Totem's protocol actors: retransmit tracker, token holder and sync barrier. Each decodes a message, calls its core in
 * {@code core} and applies the effects. Start at {@code RetransmitTrackerActor}; docs/internals/architecture.md shows
 * the path of a token and of a message.
 */
package io.totemic.totem;

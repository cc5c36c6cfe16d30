/**
 * Serves programs that are linked with Corosync's client libraries. Start at {@code CorosyncClients}. Everything runs
 * on one thread, the {@code ClientLoop}, and each client has an actor, a {@code ClientConnection}. Uses
 * {@code TotemicNode} like any application.
 */
package io.totemic.ipc;

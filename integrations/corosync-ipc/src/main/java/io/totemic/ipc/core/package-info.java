/**
 * The client protocol in bytes. {@code SharedRing} transports the messages; {@code ClientRequest} and
 * {@code ClientMessage} read and write them. All structures have the layout and the byte order that a C compiler uses
 * on a 64-bit host. May import the data types of the JDK, Agrona, {@code protocol} and the cores of other services,
 * which tests enforce.
 */
package io.totemic.ipc.core;

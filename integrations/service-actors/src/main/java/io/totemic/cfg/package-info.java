/**
 * The vote on whether a node shuts down when a client requests it: {@code CfgActor} asks the other clients, {@code Cfg}
 * has its messages.
 */
package io.totemic.cfg;

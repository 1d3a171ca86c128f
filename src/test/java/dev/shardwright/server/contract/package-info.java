/**
 * The contract of the fakes: the same code sends requests to a fake and to the real server, and the answers must agree.
 * Begin at {@link Node}.
 */
package dev.shardwright.server.contract;

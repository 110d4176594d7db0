package dev.drydock.live.load;

import dev.drydock.live.load.KeyValueWire.KeyValueRequest;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What all attempts of one operation share.
 *
 * @param anyNode true if it need not go to the leader
 * @param giveUpAt since the start of the run
 * @param sent true while a write may have taken effect in a real system, so that it must not be sent again
 */
record Attempt(KeyValueRequest request, boolean anyNode, long giveUpAt, AtomicBoolean sent) {}

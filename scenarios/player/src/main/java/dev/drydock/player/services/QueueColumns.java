package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * The queues of all servers and the latencies of all requests for drawing, in one block of bytes that JavaScript reads as
 * typed arrays. Little endian:
 *
 * <ul>
 *   <li>Int32: the number S of servers, N of changes of their queues, R of requests, and 0
 *   <li>Float64: time of each change in nanoseconds, server by server in the order of the overview (N)
 *   <li>Float64: time of arrival of each request (R)
 *   <li>Float32: its latency in milliseconds, or -1 if it is not over (R)
 *   <li>Int32: first change of each server, and N (S + 1)
 *   <li>Uint16: requests at the server after each change, waiting and in service (N)
 *   <li>Uint16: requests in service (N)
 *   <li>Uint16: the server of each request's last attempt; 65535 for none (R)
 *   <li>Uint8: its outcome: 0 under way, 1 answered, 2 failed, 3 refused, 4 timed out, 5 cancelled, 6 no server (R)
 * </ul>
 */
final class QueueColumns {
    private static final int MOST = 0xffff;
    private static final float MILLISECOND = 1e6f;

    private QueueColumns() {}

    static byte[] of(ServiceTape tape) {
        List<Lane> lanes = tape.lanes();
        Requests requests = tape.requests();
        int changes = lanes.stream().mapToInt(Lane::count).sum();
        int size = 16 + changes * 12 + requests.count() * 15 + (lanes.size() + 1) * 4;
        ByteBuffer bytes = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(lanes.size()).putInt(changes).putInt(requests.count()).putInt(0);
        for (Lane lane : lanes) {
            for (int row = 0; row < lane.count(); row++) {
                bytes.putDouble((double) lane.changed(row));
            }
        }
        for (int row = 0; row < requests.count(); row++) {
            bytes.putDouble((double) requests.arrived(row));
        }
        for (int row = 0; row < requests.count(); row++) {
            bytes.putFloat(requests.over(row) < 0 ? -1 : requests.latency(row) / MILLISECOND);
        }
        int first = 0;
        for (Lane lane : lanes) {
            bytes.putInt(first);
            first += lane.count();
        }
        bytes.putInt(first);
        for (Lane lane : lanes) {
            for (int row = 0; row < lane.count(); row++) {
                bytes.putShort((short) Math.min(MOST, lane.requests(row)));
            }
        }
        for (Lane lane : lanes) {
            for (int row = 0; row < lane.count(); row++) {
                bytes.putShort((short) Math.min(MOST, lane.busy(row)));
            }
        }
        for (int row = 0; row < requests.count(); row++) {
            int attempt = requests.lastAttempt(row);
            bytes.putShort(
                    (short) (attempt < 0 ? MOST : Math.min(MOST, tape.attempts().lane(attempt) & MOST)));
        }
        for (int row = 0; row < requests.count(); row++) {
            bytes.put(code(requests.how(row)));
        }
        return bytes.array();
    }

    private static byte code(Ended how) {
        return switch (how) {
            case null -> 0;
            case OK -> 1;
            case FAILED -> 2;
            case REJECTED -> 3;
            case TIMED_OUT -> 4;
            case CANCELLED -> 5;
            case UNROUTED -> 6;
        };
    }
}

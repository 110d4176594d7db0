package dev.drydock.player.queues;

import dev.drydock.engine.balance.QueueWitness.Step;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The curves and the messages of all queues for drawing, in one block of bytes that JavaScript reads as typed arrays. It consists of
 * points in the order of time, each a Float64 for the time in nanoseconds and two Float32, little endian. The overview has their counts.
 * Each queue has, in this order:
 *
 * <ul>
 *   <li>its broker: the messages that wait for a delivery, and the others that it holds
 *   <li>each server with a lane: the messages that wait there, and those in handlers
 *   <li>each recorded message, at its end, or else when it was published: the milliseconds until its end or that of the trial,
 *       and 4 times its place in the recorded range, plus 0 if it was simply done, 1 if done after several deliveries, 2 if given up, 3 if unfinished
 * </ul>
 */
final class MessageColumns {
    private static final int POINT = 16;
    private static final int LOOKS = 4;
    private static final float MILLISECOND = 1e6f;

    private MessageColumns() {}

    static byte[] of(MessageTape tape, long end) {
        int points = 0;
        for (QueueTape queue : tape.queues) {
            points += queue.ways.size()
                    + curves(queue).stream().mapToInt(Levels.Curve::count).sum();
        }
        ByteBuffer bytes = ByteBuffer.allocate(POINT * points).order(ByteOrder.LITTLE_ENDIAN);
        for (QueueTape queue : tape.queues) {
            for (Levels.Curve curve : curves(queue)) {
                for (int point = 0; point < curve.count(); point++) {
                    bytes.putDouble((double) curve.time(point));
                    bytes.putFloat((float) curve.waiting(point)).putFloat((float) curve.active(point));
                }
            }
            messages(queue.ways, end, bytes);
        }
        return bytes.array();
    }

    private static List<Levels.Curve> curves(QueueTape queue) {
        List<Levels.Curve> curves = new ArrayList<>();
        curves.add(queue.length);
        queue.servers.stream().limit(QueueTape.MOST_LANES).forEach(server -> curves.add(server.holds));
        return curves;
    }

    private static void messages(List<Way> ways, long end, ByteBuffer bytes) {
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < ways.size(); place++) {
            places.add(place);
        }
        places.sort(Comparator.comparingLong(place -> time(ways.get(place))));
        for (int place : places) {
            Way way = ways.get(place);
            int look = way.end == null ? 3 : way.end.step() != Step.DONE ? 2 : way.deliveries > 1 ? 1 : 0;
            bytes.putDouble((double) time(way));
            long until = way.end == null ? end : way.end.time();
            bytes.putFloat((until - way.published) / MILLISECOND).putFloat((float) (LOOKS * place + look));
        }
    }

    private static long time(Way way) {
        return way.end == null ? way.published : way.end.time();
    }
}

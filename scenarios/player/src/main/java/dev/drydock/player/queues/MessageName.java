package dev.drydock.player.queues;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;

/**
 * Names a message as {@code orders/17}, or as {@code 17} in the first queue.
 *
 * @param queue empty for the first
 * @param number in the order of publishing, from 1
 */
public record MessageName(String queue, int number) {
    /** The highest number that the player knows. */
    static final int MOST = 100_000_000;

    /**
     * Reads a name.
     *
     * @throws InputException if it is none
     */
    public static MessageName parse(String text) {
        int slash = text.indexOf('/');
        String digits = text.substring(slash + 1);
        int number = digits.matches("[0-9]{1,9}") ? Integer.parseInt(digits) : 0;
        if (number < 1 || number > MOST) {
            throw new InputException("a message must be a number from 1 to " + CountText.grouped(MOST)
                    + ", or a queue and a number such as orders/17, not '" + text + "'");
        }
        return new MessageName(text.substring(0, Math.max(0, slash)), number);
    }
}

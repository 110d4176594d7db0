package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measures;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.course.OperationCause;
import dev.drydock.verdict.HotMachine;

/**
 * Says why a machine of a sharded group is busier than the others.
 *
 * @param stated true if the sentence before has said how busy it was
 */
public record HotMachineWords(HotMachine found, boolean stated) {

    /** Returns a sentence without its capital and its full stop. */
    public String clause() {
        String some = found.trials().size() < found.judged()
                ? "in " + found.trials().size() + " of " + found.judged() + " trials, "
                : "";
        long lost = found.lostMachines();
        return some
                + (lost > 0 ? "with " + CountText.grouped(lost, "machine") + " down, " : "")
                + switch (found.reason()) {
                    case EVEN ->
                        "the machines were about even: the busiest " + did(found.heat()) + average(found.heat());
                    case ALL_FULL ->
                        (lost > 0 ? "all others" : "all machines") + " were nearly saturated" + when() + ", "
                                + percent(found.usual(Quantity.BUSY)) + " busy on average" + resource();
                    case FULL_REPLICA ->
                        found.hasHotShard()
                                ? found.shard().map(number -> "shard " + number).orElse("one shard") + hottest()
                                        + ", and a replica saturated its single core"
                                : "a replica saturated its single core, although the busiest machine was only "
                                        + percent(found.hot(Quantity.BUSY)) + " busy";
                    case MANY_REPLICAS -> because(Quantity.REPLICAS);
                    case HEARTBEATS ->
                        "heartbeats were most of the work: the shards sent "
                                + CountText.grouped(Math.round(found.mean(Measures.MESSAGES_PER_OPERATION)))
                                + " messages for each operation";
                    case SMALLER ->
                        subject() + " has "
                                + found.relativeSize()
                                        .map(share -> percent(share) + " of")
                                        .orElse("less than") + " the average processing power";
                    case SLOWED ->
                        "the busiest machine " + did(found.heat()) + when() + " because of "
                                + found.slowFault()
                                        .map(what -> "the fault " + what)
                                        .orElse("faults that slowed CPUs or disks");
                    case OTHER_WORK ->
                        hot() + average(found.heat()) + ", which neither its leaders nor its size explain";
                    case HOT_SHARD ->
                        subject() + " led "
                                + found.shard()
                                        .map(number -> "shard " + number + ", which")
                                        .orElse("a shard that") + hottest() + oneCore();
                    case FEW_SHARDS -> hot() + ": there were fewer leaders than machines" + oneCore();
                    case MOVING ->
                        "leaders kept moving, and the busiest machine " + did(found.heat()) + average(found.heat());
                    case MANY_LEADERS ->
                        found.leadersStayedAway()
                                ? "leaders never moved back: " + name() + " " + did(Quantity.LEADERS)
                                        + average(Quantity.LEADERS)
                                        + (!stated && found.isSaturated() ? ", and was saturated" : "")
                                : because(Quantity.LEADERS);
                    case MORE_OPERATIONS ->
                        because(Quantity.LOAD)
                                + (found.usual(Quantity.LEADERS) > 0 ? ", since its shards were busier" : "");
                };
    }

    private String hottest() {
        return " got " + percent(found.mean(ShardMeasures.HOTTEST)) + " of all operations";
    }

    private String name() {
        return found.machine().map(name -> "machine " + name).orElse("the busiest machine");
    }

    private String hot() {
        return name() + " " + did(found.heat()) + when();
    }

    /** Returns the words up to the verb of a cause. */
    private String subject() {
        return stated ? name() : (found.areAllFull() ? name() + " saturated first" : hot()) + " because it";
    }

    private String because(Quantity cause) {
        return (cause == found.heat() ? hot() : subject() + " " + did(cause)) + average(cause);
    }

    private String when() {
        return found.shareOfTime() < 0.9 ? " for " + percent(found.shareOfTime()) + " of the time" : "";
    }

    /** Names the resource, because readers would otherwise assume the cores. */
    private String resource() {
        return found.waitedFor(OperationCause.DISK)
                ? ", and operations waited for disks"
                : found.waitedFor(OperationCause.BANDWIDTH) ? ", and operations waited for bandwidth" : "";
    }

    private String oneCore() {
        return found.isOneCoreFull() ? ", and a replica saturated its single core" : "";
    }

    private String did(Quantity quantity) {
        String value = number(quantity, found.hot(quantity));
        return switch (quantity) {
            case BUSY -> "was " + value + " busy";
            case LOAD -> "served " + value + " operations per second";
            case REPLICAS -> "held " + value + " replicas";
            default -> "led " + value + (value.equals("1") ? " shard" : " shards");
        };
    }

    private String average(Quantity quantity) {
        return ", versus an average of " + number(quantity, found.usual(quantity));
    }

    /** Returns a value of a machine in few digits; only shares have a unit. */
    public static String number(Quantity quantity, double value) {
        long tenths = Math.round(10 * value);
        return switch (quantity.unit()) {
            case SHARE -> percent(value);
            default ->
                tenths >= 100 || tenths % 10 == 0
                        ? CountText.grouped(Math.round(value))
                        : tenths / 10 + "." + tenths % 10;
        };
    }

    private static String percent(double share) {
        return number(Quantity.LOAD, 100 * share) + " %";
    }
}

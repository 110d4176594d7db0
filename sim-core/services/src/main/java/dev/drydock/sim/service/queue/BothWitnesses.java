package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness;

/** Passes what a {@link Ledger} reports to two witnesses, such as the player and a trace. */
record BothWitnesses(QueueWitness first, QueueWitness second) implements QueueWitness {

    @Override
    public void asks(int server, int core) {
        first.asks(server, core);
        second.asks(server, core);
    }

    @Override
    public void turned(long now, int server, Turn turn) {
        first.turned(now, server, turn);
        second.turned(now, server, turn);
    }

    @Override
    public void holds(long now, long waiting, long all) {
        first.holds(now, waiting, all);
        second.holds(now, waiting, all);
    }

    @Override
    public void comesFrom(String queue, long serial, long since, int failures) {
        first.comesFrom(queue, serial, since, failures);
        second.comesFrom(queue, serial, since, failures);
    }

    @Override
    public void goesTo(String target, String why) {
        first.goesTo(target, why);
        second.goesTo(target, why);
    }

    @Override
    public void due(long now, int message) {
        first.due(now, message);
        second.due(now, message);
    }

    @Override
    public void published(long now, int message, long serial, boolean poisoned) {
        first.published(now, message, serial, poisoned);
        second.published(now, message, serial, poisoned);
    }

    @Override
    public void stored(long now, int message, int partition, long offset, String key) {
        first.stored(now, message, partition, offset, key);
        second.stored(now, message, partition, offset, key);
    }

    @Override
    public void step(long now, int message, Step step, int server, String why) {
        first.step(now, message, step, server, why);
        second.step(now, message, step, server, why);
    }

    @Override
    public void remark(long now, Notice notice) {
        first.remark(now, notice);
        second.remark(now, notice);
    }

    @Override
    public void poisons(int message, int server) {
        first.poisons(message, server);
        second.poisons(message, server);
    }
}

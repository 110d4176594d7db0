package dev.drydock.engine.balance;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Randomness;
import java.util.function.Supplier;

/** A watched context that appends a note to the explanation of a choice. */
record NotedContext(Context context, String note) implements Context {

    @Override
    public void explain(Supplier<String> sentence) {
        context.explain(() -> sentence.get() + note);
    }

    @Override
    public long now() {
        return context.now();
    }

    @Override
    public Randomness random() {
        return context.random();
    }

    @Override
    public int requestsAt(int server) {
        return context.requestsAt(server);
    }

    @Override
    public long workAt(int server) {
        return context.workAt(server);
    }

    @Override
    public double speedOf(int server) {
        return context.speedOf(server);
    }

    @Override
    public void probe(int server) {
        context.probe(server);
    }

    @Override
    public boolean isWatched() {
        return context.isWatched();
    }

    @Override
    public void looksAt(int server, double value, String unit) {
        context.looksAt(server, value, unit);
    }

    @Override
    public void count(String name, long amount) {
        context.count(name, amount);
    }
}

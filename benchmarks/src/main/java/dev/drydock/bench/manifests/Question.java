package dev.drydock.bench.manifests;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** What a generated case asks. */
enum Question {
    CLUSTER("place", "`place`", 100),
    UPDATE("rollout", "`rollout`", 18),
    DRAIN("rollout", "`rollout --drain`", 12);

    final String command;
    final String title;
    private final int count;

    Question(String command, String title, int count) {
        this.command = command;
        this.title = title;
        this.count = count;
    }

    /** Generates the cases of a series; series 0 is the recorded one. */
    List<Case> cases(int series) {
        return IntStream.rangeClosed(series * count + 1, (series + 1) * count)
                .mapToObj(this::draw)
                .toList();
    }

    private Case draw(int number) {
        String name = name().toLowerCase(Locale.ROOT) + "-" + number;
        return switch (this) {
            case CLUSTER -> Clusters.draw(name);
            case UPDATE -> Changes.update(name, number);
            case DRAIN -> Changes.drain(name, number);
        };
    }
}

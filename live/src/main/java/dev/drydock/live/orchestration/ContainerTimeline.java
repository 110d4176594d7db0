package dev.drydock.live.orchestration;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Events of containers and the progress of updates, in chronological order. */
public record ContainerTimeline(List<ContainerEvent> events, List<UpdateProgress> progress) {
    public ContainerTimeline {
        events = events.stream()
                .sorted(Comparator.comparingLong(ContainerEvent::nanos))
                .toList();
        progress = progress.stream()
                .sorted(Comparator.comparingLong(UpdateProgress::nanos))
                .toList();
    }

    /** Returns everything from this time on, with times relative to it. */
    public ContainerTimeline since(long zero) {
        return new ContainerTimeline(
                events.stream()
                        .filter(each -> each.nanos() >= zero)
                        .map(each -> each.at(each.nanos() - zero))
                        .toList(),
                progress.stream()
                        .filter(each -> each.nanos() >= zero)
                        .map(each -> each.at(each.nanos() - zero))
                        .toList());
    }

    /** Returns everything up to this time. */
    public ContainerTimeline until(long end) {
        return new ContainerTimeline(
                events.stream().filter(each -> each.nanos() <= end).toList(),
                progress.stream().filter(each -> each.nanos() <= end).toList());
    }

    /** Returns the timeline of one service. */
    public ContainerTimeline of(String workload) {
        return new ContainerTimeline(
                events.stream().filter(each -> each.workload().equals(workload)).toList(),
                progress.stream()
                        .filter(each -> each.workload().equals(workload))
                        .toList());
    }

    /** Returns how the last update, or its rollback, ended; empty if it did not end. */
    public Optional<UpdateProgress> end() {
        return progress.stream().filter(each -> each.state().isOver()).reduce((first, second) -> second);
    }
}

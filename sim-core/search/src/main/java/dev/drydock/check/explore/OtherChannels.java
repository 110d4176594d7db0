package dev.drydock.check.explore;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import java.util.List;
import java.util.stream.Stream;

/** Makes what a search has found with these channels happen in a group that has those of the provider. */
record OtherChannels(Channels searched, Channels assumed) {

    Failure stated(Failure failure) {
        return new Failure(
                failure.law(),
                failure.violation(),
                failure.members(),
                failure.spares(),
                stated(failure.events()),
                failure.stuck());
    }

    /** Returns events that begin by choosing the channels, if those differ. */
    List<Event> stated(List<Event> events) {
        return searched.equals(assumed)
                ? events
                : Stream.concat(Stream.of(new Event.UseChannels(searched)), events.stream())
                        .toList();
    }
}

package dev.drydock.orchestrator.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The indexes of tasks compared with searching a list. */
class TaskIndexTest {
    private static final int NODES = 3;

    @Property(tries = 30)
    void answersAsAListWould(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        SwarmServiceSpec spec = Derivation.service(WorkloadSpec.of("any", 1, ContainerSpec.of("any")));
        List<SwarmService> services =
                List.of(new SwarmService("web", false, spec), new SwarmService("log", true, spec));
        TaskIndex index = new TaskIndex(NODES);
        List<SwarmTask> all = new ArrayList<>();
        for (long id = 1; id <= 60; id++) {
            SwarmService service = services.get(random.nextInt(2));
            int place = random.nextInt(NODES);
            SwarmTask fresh = new SwarmTask(
                    id, service, service.global ? 0 : place + 1, service.global ? place : -1, TaskState.RUNNING);
            index.add(fresh);
            all.add(fresh);
            SwarmTask task = all.get(random.nextInt(all.size()));
            task.node = task.node < 0 ? place : task.node;
            index.assigned(task);
            task.state = random.nextBoolean(0.7) ? TaskState.RUNNING : TaskState.FAILED;
            task.desired = random.nextBoolean(0.7) ? TaskState.RUNNING : TaskState.SHUTDOWN;
            index.changed(task);
            if (random.nextBoolean(0.5)) {
                assertThat(index.remove(all.remove(random.nextInt(all.size())))).isTrue();
            }

            List<SwarmTask> own = where(all, each -> each.service.equals(service.name));
            assertThat(List.copyOf(index.all())).isEqualTo(all);
            assertThat(List.copyOf(index.of(service.name))).isEqualTo(own);
            assertThat(index.on(place)).isEqualTo(where(all, each -> each.node == place));
            assertThat(index.in(service.key(fresh)))
                    .isEqualTo(where(own, each -> service.key(each).equals(service.key(fresh))));
            assertThat(where(own, each -> each.state == TaskState.RUNNING && each.isRunnable()))
                    .hasSize(index.available(service.name));
        }
    }

    private static List<SwarmTask> where(List<SwarmTask> tasks, Predicate<SwarmTask> condition) {
        return tasks.stream().filter(condition).toList();
    }
}

package dev.drydock.live.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class WorkloadStateTest {
    private static final String READY =
            "{'spec':{'nodeName':'m1'},'status':{'conditions':[{'type':'Ready','status':'True'}]}}";
    private static final String PENDING =
            "{'status':{'conditions':[{'type':'PodScheduled','reason':'Unschedulable','message':'1 Insufficient cpu. no new claims to deallocate, preemption: none.'}]}}";

    private static JsonNode json(String text) {
        return KubeApi.JSON.readTree(text.replace('\'', '"'));
    }

    private static WorkloadState ofTwo(boolean inOrder, String refusal, String... pods) {
        return WorkloadState.of(
                new WorkloadId("StatefulSet", "default", "db"),
                2,
                inOrder,
                Stream.of(pods).map(WorkloadStateTest::json).toList(),
                pod -> "",
                () -> refusal);
    }

    @Test
    void settlesWhenEachMissingPodHasAReason() {
        List<WorkloadState> states = List.of(
                ofTwo(false, "", READY, READY),
                ofTwo(false, "", READY, PENDING),
                ofTwo(true, "", PENDING),
                ofTwo(true, "quota", READY));
        assertThat(states).allMatch(WorkloadState::isSettled);
        assertThat(states)
                .extracting(WorkloadState::reason)
                .containsExactly("", "1 Insufficient cpu", "1 Insufficient cpu", "quota");
        assertThat(states).extracting(WorkloadState::neverCreated).containsExactly(0, 0, 1, 1);
    }

    @Test
    void waitsForControllerSchedulerPreemptionAndNode() {
        assertThat(List.of(
                        ofTwo(false, "", PENDING),
                        ofTwo(true, "", READY),
                        ofTwo(false, "", READY, "{}"),
                        ofTwo(
                                false,
                                "",
                                READY,
                                PENDING.replace("'conditions'", "'nominatedNodeName':'m1','conditions'")),
                        ofTwo(false, "", READY, PENDING, "{'metadata':{'deletionTimestamp':'now'}}"),
                        ofTwo(false, "", READY, "{'spec':{'nodeName':'m1'}}")))
                .noneMatch(WorkloadState::isSettled);
    }

    @Test
    void anAutoscalerBoundsTheWantedPods() {
        JsonNode bounds = json("{'minReplicas':3,'maxReplicas':5}");
        assertThat(Stream.of(0, 1, 9)
                        .map(count -> WorkloadStates.wanted(json("{'spec':{'replicas':" + count + "}}"), bounds)))
                .containsExactly(0, 3, 5);
    }

    @Test
    void aClassWithVolumesOfItsOwnGetsNoProvisioner() {
        assertThat(FakeVolumes.missingClasses(Stream.of(
                                "{'kind':'PersistentVolumeClaim','spec':{'storageClassName':'fast'}}",
                                "{'kind':'PersistentVolume','spec':{'storageClassName':'disk'}}")
                        .map(each -> new KubeObject("k.yaml", 1, json(each)))
                        .toList()))
                .containsExactly("", "fast");
    }
}

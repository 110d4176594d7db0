#!/usr/bin/env bash
# Tests lint, place and rollout with --live on the Kubernetes programs of the PATH: their outcomes, never their times; that they call no
# address of a manifest or of the user's settings; and that they leave nothing behind.
#
#   scenarios/guards/src/test/sh/kubernetes-test.sh [COMMAND]      COMMAND replaces the launcher
set -euo pipefail
drydock=${1:-$(cd "$(dirname "$0")/../../../../.." && pwd -P)/drydock}
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill 2>/dev/null || true; wait; rm -rf "$work"' EXIT
cd "$work"
mkdir planes
touch out err
"$drydock" --version >/dev/null

fail() {
  echo "FAILED: $1" >&2
  tail -n 150 out err | cut -c1-300 >&2
  exit 1
}

# await WHAT COMMAND...
await() {
  local end=$((SECONDS + 300))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$end" ] || fail "$1"
    sleep 0.2
  done
}

/usr/bin/python3 -c '
import socket
server = socket.create_server(("127.0.0.1", 0))
print(server.getsockname()[1], flush=True)
server.accept()
open("called", "w")' >port &
await "the listener must start" test -s port
port=$(<port)
url=https://127.0.0.1:$port

echo "{current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: '$url'}}]}" >kubeconfig
live=(env "DRYDOCK_OPTS=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=$work/planes" "KUBECONFIG=$work/kubeconfig" "HTTPS_PROXY=$url"
  "ETCD_DATA_DIR=$work/called" "$drydock")

# processes [PROGRAM]: prints the numbers of this test's components.
processes() {
  grep -lsazE "^$work/planes/drydock-[^/]*/${1-}" /proc/[0-9]*/cmdline | cut -d/ -f3 || true
}

is_starting() {
  [ -n "$(processes kube-apiserver)" ] && compgen -G 'planes/*/apiserver.key' >/dev/null
}

is_clean() {
  [ -z "$(processes)" ] && ! compgen -G 'planes/drydock-kubernetes-*' >/dev/null
}

# answers STATUS FILTER ARGUMENT...: STATUS is a regular expression.
answers() {
  local status=0
  "${live[@]}" "${@:3}" --live --json >out 2>err || status=$?
  [[ $status =~ ^$1$ ]] || fail "$3 must end with status $1, not $status"
  jq -e "$2" out >/dev/null || fail "this must be true of $3: $2"
  [ ! -e called ] || fail "$3 must use no address of a manifest, and none of the user's settings"
  is_clean || fail "$3 must leave nothing behind"
}

cat >objects.yaml <<YAML
apiVersion: v1
kind: List
items:
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: all}
  webhooks:
  - name: all.example.org
    clientConfig: {url: "$url"}
    rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]
    sideEffects: None
    admissionReviewVersions: [v1]
- {apiVersion: v1, kind: Service, metadata: {name: extension}, spec: {type: ExternalName, externalName: 127.0.0.1}}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.extension.example.org}
  spec: {group: extension.example.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: extension, port: $port}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.example.org}
  spec:
    group: example.org
    scope: Namespaced
    names: {kind: Widget, plural: widgets}
    conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: "$url"}}}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
    - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
- {apiVersion: example.org/v2, kind: Widget, metadata: {name: good, namespace: shop}}
- {apiVersion: example.org/v2, kind: Widget, metadata: {name: bad}, colour: red}
- {apiVersion: example.org/v1, kind: Gadget, metadata: {name: undefined}}
- {apiVersion: v1, kind: Service, metadata: {name: fixed}, spec: {clusterIP: 198.19.0.9, ports: [{port: 80}]}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: number}, data: {port: 80}}
- {apiVersion: networking.k8s.io/v1beta1, kind: Ingress, metadata: {name: removed}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: restarts}, spec: {template: {spec: {containers: [{name: a, image: "a:1"}]}}}}
- {apiVersion: v1, kind: Secret, metadata: {name: twice}, stringData: {word: hush-one}}
- {apiVersion: v1, kind: Secret, metadata: {name: twice}, stringData: {word: hush-two}, typo: 1}
YAML

# cluster REPLICAS: a Node with room for three of them.
cluster() {
  cat <<YAML
apiVersion: v1
kind: Node
metadata: {name: m1}
status:
  allocatable: {cpu: "3", memory: 8Gi, pods: "110"}
  addresses: [{type: InternalIP, address: 127.0.0.1}]
  daemonEndpoints: {kubeletEndpoint: {Port: $port}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: $1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "app:1", resources: {requests: {cpu: "1"}}}]}
YAML
}
cluster 4 >four.yaml
cluster 2 >two.yaml
cat >>four.yaml <<'YAML'
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: "db:1"}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
YAML

echo "lint has the server's answers"
answers 1 '[.found[] | select(.rule == "server-refuses").workload] == ["Widget/bad", "ConfigMap/number", "Ingress/removed", "Job/restarts", "Secret/twice"]
  and .unchecked == ["Gadget/undefined"] and ([.warnings[] | select(test("would call"))] | length) == 3' lint objects.yaml
! grep -qE 'hush|aHVzaC' out err || fail "the values of a Secret must not be printed"

echo "place leaves the fourth pod pending, also after the control plane was emptied"
answers 1 '.inputs[0].live | .agrees and (.runs | length) == 2
  and all(.runs[]; ([.workloads[] | [.name, .placed, .pending]] | sort) == [["db", 1, 0], ["web", 3, 1]])' place four.yaml --trials 2

echo "an update keeps both pods ready; only its duration may differ"
answers '[01]' '.real.outcome == "done" and .real.workloads[0].fewestReady == 2 and .real.workloads[0].sizes[-1] == {old: 0, updated: 2}
  and .differences - ["duration"] == []' rollout two.yaml --update web --trials 3 --now 'ready: 0s'

echo "nothing is left after kill -9"
"${live[@]}" lint objects.yaml --live >out 2>err &
await "the API server must start" is_starting
kill -9 $!
wait $! 2>/dev/null || true
await "the processes and their folder must go" is_clean

echo "a component that dies is named"
"${live[@]}" lint objects.yaml --live >out 2>err &
await "the API server must start" is_starting
kill -9 "$(processes etcd)"
status=0
wait $! || status=$?
[[ $status == 3 && $(<err) == *"etcd ended"* ]] || fail "the status must be 3, not $status, and the message must name etcd"
is_clean || fail "a failed run must leave nothing behind"

echo "kubernetes: all is well"

# shellcheck shell=bash
# Sourced by .ci/run: installs the programs that the chosen groups need, if it is root on Debian, and starts a Docker engine if none answers.
# shellcheck disable=SC2154,SC2317 # parts.sh sets the variables, and calls functions by name.

docker_pid=

install_programs() {
  local each missing=() programs=(fc-list:fontconfig shellcheck:shellcheck jq:jq curl:curl unzip:unzip git:git git-lfs:git-lfs node:nodejs npm:npm /usr/bin/python3:python3)
  ! needs browser || programs+=(chromium:chromium)
  ! needs languages || programs+=(go:golang-go)
  ! needs rabbitmq || programs+=(rabbitmq-server:rabbitmq-server)
  ! needs servers || programs+=(etcd:etcd-server promtool:prometheus nginx:nginx haproxy:haproxy)
  for each in "${programs[@]}"; do
    PATH=$PATH:/usr/sbin command -v "${each%:*}" >/dev/null || missing+=("${each#*:}")
  done
  ! needs servers || [ -f /usr/share/java/zookeeper.jar ] || missing+=(libzookeeper-java)
  ! needs postgresql || compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql)
  ! needs postgresql || /usr/bin/python3 -c 'import psycopg2' 2>/dev/null || missing+=(python3-psycopg2)
  [ -d /usr/share/fonts/truetype/dejavu ] || missing+=(fonts-dejavu-core)
  ! needs docker || docker version >/dev/null 2>&1 || command -v dockerd >/dev/null || missing+=(docker.io iptables)
  [ ${#missing[@]} -gt 0 ] || return 0
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    echo "install these first (their names in Debian): ${missing[*]}" >&2
    return 1
  fi
  apt-get update -qq
  # Debian 13 has Docker's command in a package of its own.
  ! needs docker || command -v docker >/dev/null || ! apt-cache show docker-cli >/dev/null 2>&1 || missing+=(docker-cli)
  echo "installing ${missing[*]}"
  # Debian starts the services of new packages, unless this file forbids it. Tests start their own servers.
  local policy=/usr/sbin/policy-rc.d
  if [ ! -e "$policy" ]; then
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod +x "$policy"
  fi
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  for each in etcd-server:etcd prometheus:prometheus rabbitmq-server:rabbitmq-server nginx:nginx haproxy:haproxy postgresql:postgresql; do
    [[ " ${missing[*]} " != *" ${each%:*} "* || ! -d /run/systemd/system ]] || systemctl disable "${each#*:}.service"
  done
}

# Debian has no Consul. It goes into this run's own folder.
install_consul() {
  if ! command -v consul >/dev/null && command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$work/consul" --override-channels -c conda-forge consul=1.7 >/dev/null
  fi
}

# Nor has it the servers of Kubernetes.
install_kubernetes() {
  if ! command -v kube-apiserver >/dev/null && command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$work/kubernetes" --override-channels -c conda-forge kubernetes-server=1.34 kubernetes-client=1.34 etcd >/dev/null
  fi
}

has_kubernetes() {
  PATH=$work/kubernetes/bin:$PATH command -v kube-apiserver >/dev/null
}

await_docker() {
  until docker version >/dev/null 2>&1; do
    if [ -z "$docker_pid" ] || ! kill -0 "$docker_pid" 2>/dev/null || [ $((SECONDS - began)) -gt 300 ]; then
      echo "no Docker engine answers, and none could be started; live runs cannot be tested without one" >&2
      tail -n 5 "$work/docker.log" >&2
      return 1
    fi
    sleep 0.5
  done
}

prepare_machine() {
  part "programs that this needs" install_programs
  if needs consul; then
    part "Consul" install_consul
    export PATH=$PATH:$work/consul/bin
    command -v consul >/dev/null || leave_out "live runs of Consul, because neither consul nor micromamba is here"
  fi
  if needs kubernetes; then
    part "Kubernetes" install_kubernetes
    has_kubernetes || leave_out "live runs of Kubernetes, because neither kube-apiserver nor micromamba is here"
  fi
  needs docker || return 0
  : >"$work/docker.log"
  if ! docker version >/dev/null 2>&1 && [ "$(id -u)" = 0 ]; then
    dockerd --host "unix://$work/docker.sock" --data-root "$work/data" --exec-root "$work/exec" --pidfile "$work/pid" \
      --bip 198.18.0.1/24 --default-address-pool base=198.18.128.0/17,size=24 >"$work/docker.log" 2>&1 &
    docker_pid=$!
    export DOCKER_HOST="unix://$work/docker.sock"
  fi
  part "a Docker engine" await_docker
}

stop_docker() {
  [ -n "$docker_pid" ] || return 0
  kill "$docker_pid" 2>/dev/null || true
  wait "$docker_pid" 2>/dev/null || true
}

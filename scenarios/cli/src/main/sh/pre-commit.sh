#!/usr/bin/env bash
# Runs drydock lint for .pre-commit-hooks.yaml, whose hooks pass the changed files: once for all files that belong together.
#
#   pre-commit.sh compose [OPTIONS] FILE...    a Compose file with its override, or another file on top of the main one
#   pre-commit.sh manifests [OPTIONS] FILE...  all manifests of a folder, except those that only Kustomize or Helm can read
set -euo pipefail

home=$(CDPATH='' cd -- "$(dirname -- "$0")/../../../../.." && pwd -P)
kind=$1
shift

# Adds the first of these names that exists in the folder.
add_first() {
  local name
  for name in "$@"; do
    if [ -f "$folder$name" ]; then
      together+=("$folder$name")
      return
    fi
  done
}

# Prints the YAML files that a kustomization names as something other than resources: patches, input of generators, and so on.
inputs_of() {
  awk '{
    sub(/(^|[ \t])#.*/, ""); gsub(/["\047\r]/, ""); gsub(/[][{},=]/, " ")
    for (i = 1; i <= NF; i++) {
      if ($i ~ /:$/) key = $i
      else if ($i ~ /\.ya?ml$/ && key != "resources:") { sub(/^\.\//, "", $i); print $i }
    }
  }' "$1"
}

# Succeeds if a file is no complete manifest before Kustomize has built the folder $2.
needs_kustomize() {
  local each
  for each in "$2"kustomization.yaml "$2"kustomization.yml "$2"Kustomization; do
    [ -f "$each" ] || continue
    ! grep -qxF -- "${1#"$2"}" <<<"$(inputs_of "$each")" || return 0
    # Common labels become the selector of a workload that has none.
    if grep -qE '^[^#]*(commonLabels:|includeSelectors: *true)' "$each" && ! grep -q matchLabels "$1"; then
      ! grep -qE '^kind: *"?(Deployment|StatefulSet|DaemonSet|ReplicaSet)' "$1" || return 0
    fi
  done
  return 1
}

# Succeeds if a file is a template or has values of a chart in the folder $2.
needs_helm() {
  [ -f "$2Chart.yaml" ] && { [[ ${1#"$2"} == templates/* ]] || ! grep -q apiVersion "$1"; }
}

# Prints the tool without which a file cannot be read; nothing for a plain manifest.
tool_for() {
  local above=$1
  case ${1##*/} in
    kustomization.*) echo Kustomize && return ;;
    values*.* | Chart.*) echo Helm && return ;;
    *values*.*) grep -q apiVersion "$1" || { echo Helm && return; } ;;
  esac
  while [ -n "$above" ]; do
    above=${above%/}
    above=${above%"${above##*/}"}
    ! needs_helm "$1" "$above" || { echo Helm && return; }
    ! needs_kustomize "$1" "$above" || { echo Kustomize && return; }
  done
}

# Sets "together" to the files that are deployed with the changed one.
find_together() {
  local changed=$1 file
  together=()
  folder=
  [ "${changed%/*}" = "$changed" ] || folder=${changed%/*}/
  if [ "$kind" = manifests ]; then
    for file in "$folder"*.yml "$folder"*.yaml; do
      [ ! -f "$file" ] || [ -n "$(tool_for "$file")" ] || together+=("$file")
    done
    return
  fi
  add_first compose.yaml compose.yml docker-compose.yaml docker-compose.yml
  case ${changed##*/} in
    compose.y*ml | docker-compose.y*ml | *compose.override.y*ml)
      add_first compose.override.yaml compose.override.yml docker-compose.override.yaml docker-compose.override.yml
      ;;
    *) together+=("$changed") ;;
  esac
}

# pre-commit puts the files last.
options=()
while [ "$#" -gt 0 ]; do
  case $1 in
    *.yml | *.yaml) break ;;
  esac
  options+=("$1")
  shift
done

# Succeeds if the files have neither workloads nor problems, such as a folder of ConfigMaps.
nothing_to_check() {
  local option others=() answer
  for option in ${options[@]+"${options[@]}"}; do
    [ "$option" = --json ] || others+=("$option")
  done
  answer=$("$home/drydock" lint --json ${others[@]+"${others[@]}"} "${together[@]}" 2>/dev/null | tr -d ' \n') || :
  [[ $answer == *'"checked":0'* && $answer == *'"found":[]'* ]]
}

status=0
seen='|'
for changed in "$@"; do
  if [ "$kind" = manifests ]; then
    tool=$(tool_for "$changed")
    [ -z "$tool" ] || echo "$changed: not checked, because only $tool can read it"
    # Each folder is looked through once.
    [[ $seen != *"|${changed%"${changed##*/}"}|"* ]] || continue
    seen+="${changed%"${changed##*/}"}|"
  fi
  find_together "$changed"
  if [ "${#together[@]}" -gt 0 ] && [[ $seen != *"|${together[*]}|"* ]]; then
    seen+="${together[*]}|"
    "$home/drydock" lint ${options[@]+"${options[@]}"} "${together[@]}" || {
      failure=$?
      { [ "$failure" = 1 ] && nothing_to_check; } || status=$failure
    }
  fi
done
exit "$status"

#!/usr/bin/env bash
# Runs drydock lint for .pre-commit-hooks.yaml, whose hooks pass the changed files: once for all files that belong together.
#
#   pre-commit.sh compose [OPTIONS] FILE...    a Compose file with its override, or another file on top of the main one
#   pre-commit.sh manifests [OPTIONS] FILE...  all manifests of a folder
set -euo pipefail

home=$(CDPATH='' cd -- "$(dirname -- "$0")/../../../.." && pwd -P)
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

# Sets "together" to the files that are deployed with the changed one.
find_together() {
  local changed=$1 file
  together=()
  folder=
  [ "${changed%/*}" = "$changed" ] || folder=${changed%/*}/
  if [ "$kind" = manifests ]; then
    for file in "$folder"*.yml "$folder"*.yaml; do
      case ${file##*/} in
        kustomization.* | values*.* | Chart.*) ;;
        *) [ ! -f "$file" ] || together+=("$file") ;;
      esac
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

status=0
seen='|'
for changed in "$@"; do
  find_together "$changed"
  # Nothing is left of a folder that has only a chart's values.
  if [ "${#together[@]}" -gt 0 ] && [[ $seen != *"|${together[*]}|"* ]]; then
    seen+="${together[*]}|"
    answer=$("$home/drydock" lint ${options[@]+"${options[@]}"} "${together[@]}") || {
      failure=$?
      # A folder without workloads, such as one of ConfigMaps, is no reason to stop a commit.
      [[ $answer == 'nothing was checked'* ]] || status=$failure
    }
    [ -z "$answer" ] || printf '%s\n' "$answer"
  fi
done
exit "$status"

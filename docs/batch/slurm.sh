#!/bin/sh
# Submits a run as a Slurm job array of shards, and their merge as a job that waits for them.
#
#   slurm.sh SHARDS FOLDER SCENARIO [OPTION...]
#   slurm.sh 100 study my.yaml --trials 10000
#
# drydock, the scenario and the folder must be on a file system that all nodes share. After a failure, run the same line again: every
# job goes on from its stored trials. Add the partition and the account that your cluster needs to the options below.
set -eu

if [ "${1-}" = --job ]; then
  shards=$2 folder=$3
  shift 3
  if [ -n "${SLURM_ARRAY_TASK_ID-}" ]; then
    exec drydock run "$@" --out "$folder" --jobs "$SLURM_CPUS_PER_TASK" --shard "$SLURM_ARRAY_TASK_ID/$shards"
  fi
  exec drydock run "$@" --out "$folder" --jobs "$SLURM_CPUS_PER_TASK" --merge "$folder"
fi

if [ $# -lt 3 ]; then
  echo "usage: $0 SHARDS FOLDER SCENARIO [OPTION...]" >&2
  exit 2
fi
submit() {
  sbatch --parsable --job-name=drydock --cpus-per-task=4 --mem=4G --time=4:00:00 "$@"
}
mkdir -p "$2/logs"
array=$(submit --array="1-$1" --requeue --output="$2/logs/shard-%a.txt" "$0" --job "$@")
# The merge also starts if a shard has failed, and then names it.
merge=$(submit --dependency="afterany:${array%%;*}" --output="$2/logs/merge.txt" "$0" --job "$@")
echo "Job ${array%%;*} runs the shards; job ${merge%%;*} will write the results to $2/logs/merge.txt."

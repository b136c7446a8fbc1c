#!/bin/sh
# Runs one part of a sweep in each task of a Slurm job array:
#
#   sbatch --array=1-PARTS sweep.sbatch SWEEP DIR PARTS [OPTION...]
#
# The options go to faultline sweep. Set FAULTLINE to the launcher's path if faultline is not on the PATH.
#SBATCH --job-name=faultline
#SBATCH --cpus-per-task=2
#SBATCH --requeue
#SBATCH --open-mode=append
set -eu
sweep=${1:?name a sweep} out=${2:?name the output directory} parts=${3:?give the number of parts}
shift 3
cores=${SLURM_CPUS_PER_TASK:-1}

# Not every cluster enforces its limits with cgroups, so Java is told what the job has. The heap gets 60 % of the memory.
mib=${SLURM_MEM_PER_NODE:-$((${SLURM_MEM_PER_CPU:-0} * cores))}
limits="-XX:ActiveProcessorCount=$cores -XX:MaxRAMPercentage=60"
[ "$mib" = 0 ] || limits="$limits -Xmx$((mib * 60 / 100))m"
export FAULTLINE_JAVA_OPTS="$limits ${FAULTLINE_JAVA_OPTS:-}"

exec "${FAULTLINE:-faultline}" sweep "$sweep" --out "$out" --part "${SLURM_ARRAY_TASK_ID:?submit this with --array}/$parts" "$@"

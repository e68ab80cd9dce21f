#!/usr/bin/env bash
# Runs a program that parses users' files, with limits. The frontend calls this for ffmpeg.
#
#   sandbox.sh confined|unconfined CPU_SECONDS OUTPUT_BYTES INPUT OUTPUT PROGRAM ARGUMENT...
#   sandbox.sh confined      only tests, within milliseconds, whether the system allows the namespaces
#
# A confined program has no network and no privileges. It can read the system's libraries and the file INPUT, and write only
# the existing file OUTPUT. All paths are absolute. The status is 125 if the sandbox cannot be set up.
# Each step replaces itself with the next, so the caller has one child. bubblewrap would add a second process.
set -Eeuo pipefail
trap 'exit 125' ERR
mode=$1 cpu_seconds=${2:-0} output_bytes=${3:-0} input=${4:-} output=${5:-} program=${6:-}
limits=(--cpu="$cpu_seconds:$((cpu_seconds + 5))" --fsize="$output_bytes" --as=$((2 << 30)) --core=0)
# Libraries would otherwise reserve memory for each processor.
environment=(MALLOC_ARENA_MAX=1 OMP_NUM_THREADS=1 OPENBLAS_NUM_THREADS=1)

if [[ $mode != inside ]]; then
  # The caller's lock is an open folder, through which the program could reach every file.
  for fd in /proc/$$/fd/*; do
    fd=${fd##*/}
    ((fd < 3 || fd == 255)) || exec {fd}>&-
  done
  # If memory runs out, the kernel kills this process before any service. Some containers forbid the setting.
  { echo 1000 >/proc/$$/oom_score_adj; } 2>/dev/null || true
  # The systemd unit passes on the capability for ports 80 and 443.
  plain=(setpriv --ambient-caps -all --inh-caps -all)
  if [[ $mode == unconfined ]]; then
    exec "${plain[@]}" --no-new-privs prlimit "${limits[@]}" env -i "${environment[@]}" "${@:6}"
  fi
  exec "${plain[@]}" unshare --user --map-root-user --mount --net --ipc "$BASH" "$0" inside "${@:2}"
fi

# Two steps keep the flags of the source's mount, which a user namespace may not change.
bind_read_only() {
  mount -n --rbind "$1" "$root$1"
  mount -n -o remount,bind,ro "$root$1"
}

# Any folder that exists and holds none of the files would do. Only this process sees the mount.
root=/sys
mount -n -t tmpfs -o mode=755 sandbox $root
[[ -n $program ]] || exit 0
mkdir -p $root/{bin,etc/alternatives,usr} "$root${input%/*}" "$root${output%/*}"
for folder in /usr/lib /usr/lib64 /lib /lib64; do
  if [[ -L $folder ]]; then
    cp -P $folder $root$folder
  elif [[ -d $folder ]]; then
    mkdir -p $root$folder
    bind_read_only $folder
  fi
done
shopt -s nullglob
cp -P --parents /etc/ld.so.cach[e] /etc/alternatives/*.so* $root
cp "$program" "$(type -P setpriv)" "$(type -P prlimit)" "$(type -P env)" $root/bin
: >"$root$input"
: >"$root$output"
bind_read_only "$input"
mount -n --bind "$output" "$root$output"
mount -n -o remount,bind,ro $root

# Without capabilities, a process can neither leave a changed root nor create a user namespace in it.
exec unshare --root=$root /bin/setpriv --securebits +noroot,+noroot_locked --bounding-set -all --no-new-privs --pdeathsig keep \
  /bin/prlimit "${limits[@]}" --nproc=64 /bin/env -i "${environment[@]}" "/bin/${program##*/}" "${@:7}"

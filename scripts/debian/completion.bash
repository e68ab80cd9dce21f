# bash-completion reads this file when it first completes a parley command in a shell.
# shellcheck shell=bash source=/dev/null
source <(parley completion)

#compdef parley
# zsh runs this file when it first completes a parley command in a shell. The script registers itself for later ones.
source <(parley completion)
_bash_complete -o default -F _complete_parley

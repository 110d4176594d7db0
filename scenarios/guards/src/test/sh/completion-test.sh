#!/usr/bin/env bash
# Tests the completion scripts in the shells that are installed (bash, zsh, fish): what a press of Tab offers.
#
#   scenarios/guards/src/test/sh/completion-test.sh
# shellcheck disable=SC2016,SC2317 # Other shells expand what stands in single quotes; functions are called by name.
set -euo pipefail
drydock=${DRYDOCK:-$(cd "$(dirname "$0")/../../../../.." && pwd -P)/drydock}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for shell in bash zsh fish; do
  $drydock completion "$shell" >"$work/$shell"
done
mkdir "$work/here"
cd "$work/here"
touch 'my lab.yaml'
failed=0

offered_bash() {
  bash --norc -c '
    source "$1"
    line=$2
    # As bash itself splits: blanks, and an equals sign is a word of its own.
    read -ra COMP_WORDS <<<"${line//=/ = }"
    [[ $line != *" " && $line != *= ]] || COMP_WORDS+=("")
    COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
    _drydock
    printf "%s\n" "${COMPREPLY[@]}"' - "$work/bash" "$1"
}

offered_fish() {
  HOME=$work fish --no-config -c 'source $argv[1]; complete -C $argv[2]' "$work/fish" "$1" | cut -f 1
}

# zsh completes in its line editor only, so that runs in a terminal of its own, with a last function that prints the matches.
offered_zsh() {
  cat >"$work/zshrc" <<'RC'
PROMPT= RPROMPT=
autoload -Uz compinit && compinit -u -D
source "$SCRIPT"
compadd() {
  if [[ ${@[1,(i)(-|--)]} == *-(O|A|D)\ * ]]; then builtin compadd "$@"; return; fi
  local -a found
  builtin compadd -A found "$@"
  (( $#found )) && print -rl -- $found >>"$OUT"
  builtin compadd "$@"
}
done-completing() { print done >"$OUT.done" }
zle -N done-completing
bindkey '^I' complete-word
bindkey '^X' done-completing
zstyle ':completion:*' verbose no
print ready >"$OUT.ready"
RC
  : >"$work/out"
  rm -f "$work/out.done" "$work/out.ready"
  SCRIPT=$work/zsh OUT=$work/out ZDOTDIR=$work LINE=$1 zsh -f -c '
    zmodload zsh/zpty
    zpty shell "zsh -f -i"
    zpty -w shell "source $ZDOTDIR/zshrc"
    for ((i = 0; i < 300; i++)); do [[ -e $OUT.ready ]] && break; zpty -r -t shell text || sleep 0.1; done
    zpty -w -n shell "$LINE"$'"'\\t\\x18'"'
    for ((i = 0; i < 300; i++)); do [[ -e $OUT.done ]] && break; zpty -r -t shell text || sleep 0.1; done
    zpty -d shell' >/dev/null
  # Matches are quoted as they go into the line.
  sed 's|\\||g' "$work/out"
}

# Whether all words are offered after a line in every shell, and none that follows a '!'.
expect() {
  local line=$1 shell word offered
  shift
  for shell in bash zsh fish; do
    command -v "$shell" >/dev/null || continue
    offered=$("offered_$shell" "$line")
    for word in "$@"; do
      if [ "${word#!}" != "$word" ]; then
        ! grep -qxF -e "${word#!}" <<<"$offered" || { echo "FAILED: $shell offers '${word#!}' after '$line'" >&2; failed=1; }
      elif ! grep -qxF -e "$word" <<<"$offered"; then
        echo "FAILED: $shell does not offer '$word' after '$line', but: ${offered//$'\n'/ }" >&2
        failed=1
      fi
    done
  done
}

expect 'drydock ' run compare completion '!my lab.yaml'
expect 'drydock run leader-cr' leader-crash-five-regions
expect 'drydock run ' leader-crash-five-regions 'my lab.yaml'
expect 'drydock run --trials 3 --se' --seed --set
expect 'drydock run --seed ' '!my lab.yaml' '!leader-crash-five-regions'
expect 'drydock compare x --measure sojourn.p9' sojourn.p99
expect 'drydock compare x --baseline rou' round-robin
expect 'drydock place x --policy best-f' best-fit
expect 'drydock list policy two' two-choices
expect 'drydock live cl' clean
expect 'drydock live clean --f' --force '!--fleet'
expect 'drydock live x --no-c' --no-compare
expect 'drydock help ca' calibrate
expect 'drydock completion f' fish

# Bash splits at the equals sign, and the others do not, so that the words differ.
[ "$(offered_bash 'drydock check --model=cas' | head -n 1)" = cas-register ] || { echo "FAILED: bash after =" >&2; failed=1; }
[ "$(offered_bash 'drydock compare x --policies random,two' | head -n 1)" = random,two-choices ] ||
  { echo "FAILED: bash in a list" >&2; failed=1; }
if command -v fish >/dev/null; then
  offered_fish 'drydock compare x --policies random,two' | grep -qx random,two-choices ||
    { echo "FAILED: fish in a list" >&2; failed=1; }
fi

[ "$failed" = 1 ] || echo "completion: all is well"
exit "$failed"

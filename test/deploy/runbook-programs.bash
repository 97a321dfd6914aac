# Stands in for the programs that the runbook uses to reach its machines. A machine is the folder $MACHINES/HOST.
# Bash reads this file first, through BASH_ENV.

# The program that `npm install` would provide.
quorate() { "$NODE" "$PACKAGE/dist/cli/main.js" "$@"; }

# Moves the absolute paths of a text into the folder of $MACHINE. A replica on loopback has its data beside its
# configuration.
on_machine() {
  sed -E -e 's#/var/lib/quorate($|[^-])#/etc/quorate\1#g' -e "s#(^|[ =])/(etc|var)/#\1$MACHINE/\2/#g" \
    -e 's#(/usr/bin/node .*)?/opt/quorate/node_modules/(\.bin/quorate|quorate/bin/quorate\.mjs)#quorate#' \
    -e "s#/opt/quorate/node_modules/quorate#$PACKAGE#"
}

ssh() (
  set -o pipefail
  export MACHINE=$MACHINES/${1#root@}
  shift
  cd "$MACHINE" && bash -c "$(on_machine <<<"$*")" | sed "s#$MACHINE##"
)

scp() {
  local word host words=()
  for word in "$@"; do
    if [[ $word == root@* ]]; then
      host=${word%%:*}
      word=$(MACHINE=$MACHINES/${host#root@} on_machine <<<"${word#*:}")
      word=${word:-$MACHINES/${host#root@}}
    fi
    words+=("$word")
  done
  cp "${words[@]}"
}

setting() { sed -n "s/^$1=//p" "$MACHINE/etc/systemd/system/$2"; }

systemctl() {
  local unit=${*: -1} words pid
  [[ $unit == *.* ]] || unit=$unit.service
  [[ -f $MACHINE/etc/systemd/system/$unit ]] || return
  if [[ $1 == stop ]]; then
    pid=$(cat "$MACHINE/pid") || return
    # A replica with an empty directory exits by itself once the survivor refuses it.
    kill "$pid" 2>/dev/null || :
    # The process is not a child of this shell, and may stay a zombie.
    while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.05; done
    rm "$MACHINE/pid"
  elif [[ $unit == *.service ]]; then
    mkdir -p "$MACHINE/var/lib/$(setting StateDirectory "$unit")"
    read -ra words <<<"$(setting ExecStart "$unit" | on_machine)"
    [[ $(setting Type "$unit") != oneshot ]] || { "${words[@]}"; return; }
    "$NODE" "$PACKAGE/dist/cli/main.js" "${words[@]:1}" >>"$MACHINE/journal" 2>&1 </dev/null &
    echo $! >"$MACHINE/pid"
  fi
}

journalctl() { cat "$MACHINE/journal"; }
npm() { [[ -f ${*: -1} ]]; }
runuser() { "${@:4}"; }
useradd() { :; }
chown() { :; }

# Stands in for the programs that the runbook uses to reach and manage its machines. Each Bash of the test reads this
# file first, through BASH_ENV.
source /run/package/test/deploy/runbook-network.bash

ssh() { on "${1#root@}" "${*:2}"; }

scp() {
  local word host path holder words=()
  for word in "$@"; do
    if [[ $word == root@* ]]; then
      IFS=: read -r host path <<<"${word#root@}"
      holder=$(holder_of "$host") || { echo "$host: No route to host" >&2; return 255; }
      word=/proc/$holder/root${path:-/root}
    fi
    words+=("$word")
  done
  cp "${words[@]}"
}

setting() { sed -n "s/^$1=//p" "/etc/systemd/system/$2"; }

# The files of a unit in /var/log: UNIT has its output, UNIT.pid exists while it runs, UNIT.status has its exit code.
run_unit() { # UNIT COMMAND…
  local status=0
  "${@:2}" >>"/var/log/$1" 2>&1 &
  echo $! >"/var/log/$1.pid"
  echo started
  wait $! || status=$?
  echo $status >"/var/log/$1.status"
  rm "/var/log/$1.pid"
  return $status
}

start_unit() { # UNIT
  local words
  [[ ! -f /var/log/$1.pid ]] || return 0
  mkdir -p "/var/lib/$(setting StateDirectory "$1")"
  read -ra words <<<"$(setting ExecStart "$1" | sed 's#^/usr/bin/node#node#')"
  if [[ $(setting Type "$1") == oneshot ]]; then
    run_unit "$1" "${words[@]}" >/dev/null
  else
    read -r < <(detach; run_unit "$1" "${words[@]}")
  fi
}

await_exit() { # UNIT
  while [[ -f /var/log/$1.pid ]]; do command sleep 0.05; done
}

signal_unit() { # UNIT SIGNAL
  # The process may have exited by itself.
  kill "-$2" "$(cat "/var/log/$1.pid" 2>/dev/null)" 2>/dev/null || :
}

systemctl() {
  local unit=${*: -1}
  [[ $unit == *.* ]] || unit=$unit.service
  [[ -f /etc/systemd/system/$unit ]] || { echo "Unit $unit not found." >&2; return 5; }
  case $1 in
    enable | start) [[ $unit == *.timer ]] || start_unit "$unit" ;;
    stop) signal_unit "$unit" TERM && await_exit "$unit" ;;
    kill) signal_unit "$unit" KILL && await_exit "$unit" ;;
    reload) signal_unit "$unit" HUP ;;
    *) echo "systemctl $1 has no stand-in" >&2; return 1 ;;
  esac
}

journalctl() { cat "/var/log/$2.service"; }

npm() {
  [[ -f ${*: -1} ]] || return
  [[ $2 == --prefix ]] || return 0
  local installed=$3/node_modules/quorate
  mkdir -p "$installed" "$3/node_modules/.bin"
  # In the clone, this file would start a build.
  cp -r /run/package/bin "$installed"
  ln -sf /run/package/{dist,deploy} "$installed"
  ln -sf /run/bin/quorate "$3/node_modules/.bin"
}

runuser() { "${@:4}"; }
useradd() { :; }
chown() { :; }

# The runbook waits in endless loops. Here they turn faster, and end.
sleep() {
  ((++sleeps <= 100)) || { echo "still waiting after 100 turns" >&2; exit 1; }
  command sleep 0.2
}

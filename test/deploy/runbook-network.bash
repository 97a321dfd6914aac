# Creates and destroys the machines of the runbook's test. A machine is a network namespace and a mount namespace, which
# an idle process keeps alive. Its files are in memory. /run is common to all machines.

# The process that holds the namespaces of a machine.
holder_of() { cat "/run/machines/$1" 2>/dev/null; }

# The test waits until a command's streams are closed, so a process that outlives the command must not keep them.
detach() { exec 2>/dev/null </dev/null; }

# Runs a command on a machine. Like a login, it starts in /root.
on() { # HOST COMMAND
  local holder
  holder=$(holder_of "$1") || { echo "$1: No route to host" >&2; return 255; }
  nsenter --target "$holder" --net --mount bash --norc -c "cd /root; $2"
}

# Hides the real machine's files, where the runbook writes its own. Names resolve only through the common hosts file.
mount_empty_folders() {
  local folder
  for folder in /etc /opt /root /var/log; do mount -n -t tmpfs none $folder; done
  mount -n -t tmpfs -o size=128m none /var/lib
  mkdir -p /etc/systemd/system
  ln -s /run/hosts /run/ld.so.cache /etc
  echo 'hosts: files' >/etc/nsswitch.conf
}

# Turns new namespaces into the operator's machine, which also has the network's switch.
open_network() { # PACKAGE NODE ETCDCTL
  mount -n -t tmpfs none /run
  mkdir /run/{machines,bin,package,node}
  # The originals may be in a folder that is about to be hidden.
  mount -n --rbind "$1" /run/package
  mount -n --rbind "$(dirname "$2")/.." /run/node
  ln -s "/run/node/bin/$(basename "$2")" /run/bin/node
  cp "$3" /run/bin/etcdctl
  cp /etc/ld.so.cache /run
  ln -s /run/package/dist/cli/main.js /run/quorate.js
  printf '#!/bin/sh\nexec node /run/quorate.js "$@"\n' >/run/bin/quorate
  chmod +x /run/bin/quorate
  echo '127.0.0.1 localhost' >/run/hosts
  echo 1 >/run/last-address
  mount_empty_folders
  ip link set lo up
  ip link add switch type bridge
  ip address add 10.0.0.1/24 dev switch
  ip link set switch up
}

# Starts a machine with empty disks. It gets an unused address, even if an earlier machine had its name.
new_machine() { # HOST
  local number=$(($(cat /run/last-address) + 1)) holder
  echo $number >/run/last-address
  read -r holder < <(detach; exec unshare --net --mount sh -c 'echo $$; exec sleep infinity')
  echo "$holder" >"/run/machines/$1"
  ip link add "$1" master switch up type veth peer name eth0 netns "$holder"
  on "$1" "set -e; mount_empty_folders; ip link set lo up; ip address add 10.0.0.$number/24 dev eth0; ip link set eth0 up"
  sed -i -e "1a 10.0.0.$number $1" -e "/ $1\$/d" /run/hosts
}

# Destroys a machine with its disk. Its name still resolves.
lose_machine() { # HOST
  # The link goes first, so that no peer learns of the end from a closed connection.
  ip link delete "$1"
  on "$1" 'systemctl kill quorate'
  kill -KILL "$(holder_of "$1")"
  rm "/run/machines/$1"
}

# shellcheck shell=bash
# Stand-ins for the commands with which docs/production.md reaches and sets up servers; checks/production.py sources this file.
#
# Each machine is a directory under $NETWORK that stands for its root, and $MACHINE is the one that the shell is on. Everything
# runs as the current user, so commands about owners only check that the package which creates the user has been installed.

# Moves the absolute paths in standard input into this machine's directory.
relocate() { sed -E "s#(^|[ =\"])/(etc|var)/#\1$MACHINE/\2/#g"; }

log_in() {
    MACHINE=$NETWORK/$1
    mkdir -p "$MACHINE"/{bin,etc,home,users,var/tmp}
    export MACHINE PATH=$MACHINE/bin:$SYSTEM_PATH
    unset ESTOQUE_NODE ESTOQUE_CERTIFICATES ESTOQUE_TOKEN
    cd "$MACHINE/home" || exit
}

ssh() (
    log_in "$1"
    bash -c "$(relocate <<<"${*:2}")"
)

scp() {
    mkdir -p "$NETWORK/${2%%:*}/home"
    cp "$1" "$NETWORK/${2%%:*}/home/${2#*:}"
}

sudo() { "$@"; }

apt-get() {
    local package
    for package in "${@:2}"; do
        case $package in
        ./estoque*.deb)
            [ -f "$package" ] || return
            ln -s "$ESTOQUE" "$MACHINE/bin/estoque"
            mkdir -p "$MACHINE"/{etc/estoque,var/lib/estoque,users/estoque}
            ;;
        prometheus*) mkdir -p "$MACHINE"/{etc/prometheus,var/lib/prometheus/node-exporter,users/prometheus} ;;
        -y | curl | jq) ;;
        *) return 1 ;;
        esac
    done
}

adduser() { ls -d "$MACHINE/users/$1" "$MACHINE/users/$2" >/dev/null; }

chown() { ls -d "$MACHINE/users/${2%:}" "$3" >/dev/null; }

install() { [ "$1 $2 $4" = '-d -o -g' ] && adduser "$3" "$5" && command install -d "${@:6}"; }

# Runs the command lines of a unit that the package ships, with its environment and its umask.
run_unit() (
    unit=$(relocate <"$UNITS/$1.service")
    setting() { sed -n "s/^$1=//p" <<<"$unit"; }
    mask=$(setting UMask)
    umask "${mask:-022}"
    set -a
    eval "$(setting Environment)"
    for file in $(setting EnvironmentFile); do eval "$(relocate <"$file")"; done
    set +a
    # The paths in node.json are absolute as well.
    relocate <"$MACHINE/etc/estoque/node.json" >"$MACHINE/node.json"
    unit=${unit//"$MACHINE/etc/estoque/node.json"/$MACHINE/node.json}
    eval "$(setting ExecStartPre)" >/dev/null || exit
    if [ "$(setting Type)" = oneshot ]; then
        eval "$(setting ExecStart)"
    else
        eval "exec $(setting ExecStart)" </dev/null >"$MACHINE/$1.log" 2>&1 &
        echo $! >"$PIDS/production-${MACHINE##*/}.pid"
    fi
)

systemctl() {
    local unit
    for unit in "${@:2}"; do
        case $unit in
        --now) ;;
        *.timer) [ -f "$UNITS/$unit" ] || return ;;
        prometheus*) [ -d "$MACHINE/users/prometheus" ] || return ;;
        *) run_unit "$unit" || return ;;
        esac
    done
}

export -f relocate sudo apt-get adduser chown install run_unit systemctl

# Runs the real rpcbind, ypserv and rpc.yppasswdd for a test, as process 1 of new namespaces; see NisLaunchConfig.
# The servers cannot be told to listen on loopback only, so they get a network that has nothing else. Each of their
# ports is forwarded from the machine's loopback through a Unix socket. They see their own /etc, /run and /var.
# Arguments: the root of the packages; the ports of rpcbind, ypserv and yppasswdd; the options of yppasswdd.
set -eu
root=$1 rpcbind=$2 ypserv=$3 yppasswdd=$4 options=$5
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
[ $$ = 1 ] || { echo 'This script runs only in namespaces of its own.' >&2; exit 1; }

forward_in() { socat "TCP4-LISTEN:$1,bind=127.0.0.1,reuseaddr,fork,nodelay,backlog=64" "UNIX-CONNECT:$1.sock" & }
forward_on() { socat "UNIX-LISTEN:$1.sock,fork,backlog=64" "TCP4:127.0.0.1:$2,nodelay" & }
await() { until "$@" >/dev/null 2>&1; do sleep 0.02; done; }

if [ "${6:-}" != inside ]; then
    rm -rf ./*.sock run
    read -r pid _ </proc/self/stat # as the machine numbers it, for nsenter
    echo "$pid" >pid
    forward_in "$ypserv"
    forward_in "$yppasswdd"
    # An open port of rpcbind tells the test that everything serves.
    { await test -S "$rpcbind.sock"; forward_in "$rpcbind"; wait; } &
    exec unshare --net --mount --uts bash "$0" "$@" inside
fi

ip link set lo up
hostname localhost
domainname locker.test
mount -t overlay overlay -o "lowerdir=$root/usr:/usr" /usr
mkdir -p etc/alternatives run/rpcbind
ln -sf "$(readlink -f /usr/bin/awk)" etc/alternatives/awk
cp /etc/netconfig /etc/ld.so.cache etc
printf 'root:*:0:0::/:/bin/false\n_rpc:*:1:1::/:/bin/false\n' >etc/passwd
printf 'sunrpc 111/tcp portmapper rpcbind\nsunrpc 111/udp portmapper rpcbind\n' >etc/services
printf 'tcp 6 TCP\nudp 17 UDP\n' >etc/protocols
echo '127.0.0.1 localhost' >etc/hosts
echo 'hosts: files' >etc/nsswitch.conf
echo 'domain locker.test server 127.0.0.1' >etc/yp.conf
cp /usr/share/yp/templates/etc_ypserv.conf etc/ypserv.conf
mount --bind etc /etc
mount --bind run /run
mount -t tmpfs tmpfs /var
ln -s /run /var/run
mkdir -p /var/yp/locker.test /var/yp/binding /var/source
mount --no-canonicalize --bind source /var/source
echo '255.0.0.0 127.0.0.0' >/var/yp/securenets
touch /var/yp/nicknames
# Debian's Makefile, which a test gets by removing the short one of the domain.
sed 's|^YPPWDDIR = .*|YPPWDDIR = /var/source|' /usr/share/yp/templates/var_yp_Makefile >/var/yp/Makefile
cat >/var/yp/locker.test/Makefile <<'END'
passwd group:
	awk -F: '{ print $$1 "\t" $$0 }' /var/source/$@ | /usr/lib/yp/makedbm -c -m localhost - $@.byname
END

PATH=$PATH:$root/sbin rpcbind -f &
await rpcinfo -p 127.0.0.1
if [ -e source/passwd ]; then
    forward_on "$ypserv" "$ypserv"
    forward_on "$yppasswdd" "$yppasswdd"
    ypserv -f -p "$ypserv" &
    # shellcheck disable=SC2086
    rpc.yppasswdd -f -D /var/source --port "$yppasswdd" $options &
    await rpcinfo -t 127.0.0.1 100004 2
    await rpcinfo -t 127.0.0.1 100009 1
    await test -S "$ypserv.sock" -a -S "$yppasswdd.sock"
    make -s -C /var/yp/locker.test passwd group
fi
forward_on "$rpcbind" 111
wait

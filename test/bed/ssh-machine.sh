# Containers that are reached like machines. The caller sets name, dir and image.
# shellcheck shell=bash disable=SC2154
address() { docker inspect -f '{{.NetworkSettings.Networks.kind.IPAddress}}' "$1"; }

new_ssh_config() {
	mkdir -p "$dir"
	ssh-keygen -q -t ed25519 -N '' -C testbed -f "$dir/id"
	printf 'Host *\n  User ops\n  IdentityFile %s/id\n  IdentitiesOnly yes\n  UserKnownHostsFile %s/known_hosts\n  StrictHostKeyChecking yes\n' "$dir" "$dir" >"$dir/ssh_config"
}

# machine HOSTNAME ENTRYPOINT [docker run OPTION…]: one more container beside kind's nodes.
machine() {
	local host=$1 command=$2
	shift 2
	docker run -d --name "$name-$host" --hostname "$host" --label "testbed.machines=$name" --network kind --privileged --cgroupns private \
		--tmpfs /tmp --tmpfs /run --volume /var "$@" --entrypoint /usr/local/bin/entrypoint "$image" "$command" >/dev/null
}

# login CONTAINER FROM: a user `ops` with sudo, who may log in from one address only.
login() {
	docker exec -i "$1" bash -s "$2" <<-'SH'
		id ops >/dev/null 2>&1 || useradd -m -s /bin/bash ops
		echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops
		install -d -m 700 -o ops /home/ops/.ssh
		ssh-keygen -A >/dev/null
		printf 'AllowUsers ops%s\nPasswordAuthentication no\n' "${1:+@$1}" >/etc/ssh/sshd_config.d/testbed.conf
		printf 'Authorised use only.\n' >/etc/motd
		systemctl unmask ssh 2>/dev/null; systemctl restart ssh
	SH
	docker exec -i "$1" bash -c 'cat >/home/ops/.ssh/authorized_keys && chown ops /home/ops/.ssh/authorized_keys' <"$dir/id.pub"
}

# known HOST CONTAINER [JUMP]: an entry of ssh_config, and the host's key.
known() {
	local ip
	ip=$(address "$2")
	printf 'Host %s\n  HostName %s\n%s' "$1" "$ip" "${3:+  ProxyJump $3$'\n'}" >>"$dir/ssh_config"
	docker exec "$2" cat /etc/ssh/ssh_host_ed25519_key.pub | awk -v ip="$ip" '{print ip, $1, $2}' >>"$dir/known_hosts"
}

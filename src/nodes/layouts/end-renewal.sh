# Kills the certificate renewal whose pid is in the file $1, so that it can't overwrite restored files.
# shellcheck shell=sh

end_renewal() {
  read -r pid < "$1" || return 0
  renews() { tr '\0' ' ' < "/proc/$pid/cmdline" | grep -q 'kubeadm certs renew'; }
  if renews; then kill -KILL "$pid"; fi
  while renews; do sleep 0.1; done
  rm -f "$1"
}

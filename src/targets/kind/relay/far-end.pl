# The relay's end beside the nodes: connects to the listed ports, and carries their bytes over its standard streams.
# It listens nowhere. frames.ts describes the protocol. Only modules of the minimal Perl package are used.

use strict;
use Errno qw(EAGAIN EINTR EINPROGRESS EMFILE ENFILE ENOMEM ENOBUFS EADDRNOTAVAIL);
use Fcntl qw(F_GETFL F_SETFL O_NONBLOCK);
use Socket qw(PF_INET SOCK_STREAM SOL_SOCKET SO_ERROR SO_LINGER IPPROTO_TCP TCP_NODELAY inet_aton pack_sockaddr_in);

my ($bridge, @listed) = @ARGV;
my @places = map { my ($address, $port) = split /:/; pack_sockaddr_in($port, inet_aton($address)) } @listed;
if ($bridge ne "") {
  open(my $devices, "<", "/proc/net/dev") or die "/proc/net/dev: $!\n";
  grep(/^\s*\Q$bridge\E:/, <$devices>) or die "the host network has no bridge $bridge\n";
}
$SIG{PIPE} = "IGNORE";
$SIG{TERM} = sub { exit 0 };

sub unblock { fcntl($_[0], F_SETFL, fcntl($_[0], F_GETFL, 0) | O_NONBLOCK) or die "fcntl: $!\n" }
sub is_early { $! == EAGAIN || $! == EINTR }
for my $stream (\*STDIN, \*STDOUT) { binmode $stream; unblock($stream) }

my ($input, $output, %links) = ("", "");
sub frame { my ($type, $id, $body) = @_; $output .= pack("a N N/a*", $type, $id, $body // "") }
sub drop { my ($id, $type) = @_; close((delete $links{$id})->{socket}); frame($type, $id) if $type }

sub dial {
  my ($id, $place) = @_;
  defined $place or die "that port is not listed\n";
  socket(my $socket, PF_INET, SOCK_STREAM, 0) or die "socket: $!\n";
  unblock($socket);
  setsockopt($socket, IPPROTO_TCP, TCP_NODELAY, 1);
  $links{$id} = { socket => $socket, unsent => "", credit => __WINDOW_BYTES__, dialling => 1 };
  return if connect($socket, $place) || $! == EINPROGRESS;
  # A shortage here is the relay's failure, and must not look like the node's refusal.
  die "connect: $!\n" if grep { $! == $_ } EMFILE, ENFILE, ENOMEM, ENOBUFS, EADDRNOTAVAIL;
  drop($id, "R");
}

sub to_node {
  my ($id, $link) = @_;
  return if $link->{dialling} || $link->{unsent} eq "";
  my $count = syswrite($link->{socket}, $link->{unsent});
  if (!defined $count) { drop($id, "R") unless is_early(); return }
  substr($link->{unsent}, 0, $count, "");
  return if ($link->{taken} += $count) < __CREDIT_STEP_BYTES__;
  frame("A", $id, pack("N", delete $link->{taken}));
}

sub from_node {
  my ($id, $link) = @_;
  my $count = sysread($link->{socket}, my $bytes, __READ_BYTES__);
  if (!defined $count) { drop($id, "R") unless is_early() }
  elsif ($count == 0) { drop($id, "C") }
  else { $link->{credit} -= $count; frame("D", $id, $bytes) }
}

sub obey {
  my ($type, $id, $body) = @_;
  return frame("P", $id) if $type eq "P";
  return dial($id, $places[unpack("N", $body)]) if $type eq "O";
  my $link = $links{$id} or return;
  if ($type eq "D") { $link->{unsent} .= $body; to_node($id, $link) }
  elsif ($type eq "A") { $link->{credit} += unpack("N", $body) }
  else {
    setsockopt($link->{socket}, SOL_SOCKET, SO_LINGER, pack("i2", 1, 0)) if $type eq "R";
    drop($id);
  }
}

sub from_runner {
  my $count = sysread(STDIN, $input, __READ_BYTES__, length $input);
  return if !defined $count && is_early();
  exit 0 unless $count;
  while (length $input >= 9) {
    my ($type, $id, $size) = unpack("a N N", $input);
    last if length $input < 9 + $size;
    obey($type, $id, substr(substr($input, 0, 9 + $size, ""), 9));
  }
}

my $heard = time;
# A remote daemon may never learn that the runner is gone.
while (time - $heard < __ORPHAN_SECONDS__) {
  if ($output ne "") {
    my $count = syswrite(STDOUT, $output);
    if (defined $count) { substr($output, 0, $count, "") } elsif (!is_early()) { exit 0 }
  }
  my ($read, $write) = ("", "");
  vec($read, 0, 1) = 1;
  vec($write, 1, 1) = 1 if $output ne "";
  for my $link (values %links) {
    my $number = fileno $link->{socket};
    vec($read, $number, 1) = 1 if !$link->{dialling} && $link->{credit} > 0;
    vec($write, $number, 1) = 1 if $link->{dialling} || $link->{unsent} ne "";
  }
  next if select($read, $write, undef, 1) <= 0;
  for my $id (keys %links) {
    my $link = $links{$id};
    my $number = fileno $link->{socket};
    if (vec($write, $number, 1)) {
      if (delete $link->{dialling} && unpack("i", getsockopt($link->{socket}, SOL_SOCKET, SO_ERROR))) { drop($id, "R") }
      else { to_node($id, $link) }
    }
    from_node($id, $link) if $links{$id} && vec($read, $number, 1);
  }
  # Last, because a new socket may get the number of one that select has marked.
  if (vec($read, 0, 1)) { $heard = time; from_runner() }
}

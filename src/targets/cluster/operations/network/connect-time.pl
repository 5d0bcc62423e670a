# Prints the shortest round-trip time of three TCP connections, in milliseconds.

use strict;
use Socket qw(:addrinfo SOCK_STREAM);
my ($host, $port, $seconds) = @ARGV;
my ($error, $to) = getaddrinfo($host, $port, { socktype => SOCK_STREAM, flags => AI_NUMERICHOST });
die "$error\n" if $error;
my $least;
alarm $seconds;
for (1 .. 3) {
  socket(my $dial, $to->{family}, $to->{socktype}, $to->{protocol}) or die "$!\n";
  connect($dial, $to->{addr}) or die "$!\n";
  # Minimal Perl has no precise clock, so ask the kernel: TCP_INFO has tcpi_rtt in µs at byte 68 (include/uapi/linux/tcp.h).
  my $took = unpack("L", substr(getsockopt($dial, 6, 11), 68, 4)) / 1000;
  $least = $took unless defined $least && $least < $took;
}
printf "%.1f\n", $least;

# Prints each word that arrives on port 9, by TCP or UDP. It ends by itself after three minutes.
use strict;
use IO::Select;
use IO::Socket::INET;

alarm 180;
$SIG{ALRM} = sub { exit };
$| = 1;
my $tcp = IO::Socket::INET->new(LocalPort => 9, Listen => 64) or die $!;
my $udp = IO::Socket::INET->new(LocalPort => 9, Proto => "udp") or die $!;
print "listening\n";
while (my @ready = IO::Select->new($udp, $tcp)->can_read) {
  my $from = grep({ $_ == $udp } @ready) ? $udp : $tcp->accept;
  $from->recv(my $word, 200);
  print $word;
}

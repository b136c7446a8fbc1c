# shellcheck shell=bash
# Cause: A Perl worker keeps every message that it handles, without bound, until the memory is exhausted.
# States: exhausted
# Curable: no
# IOPS: 400

set_up() {
  job queue-worker <<'END'
#!/usr/bin/perl
open my $queue, '<', '/srv/orders.jsonl' or die;
read $queue, my $message, 200_000;
my %handled;
for (my $id = 0; ; $id++) { $handled{$id} = "$id $message" }
END
}

run() {
  lock_programs /usr/bin/perl
  batch queue-worker 2
}

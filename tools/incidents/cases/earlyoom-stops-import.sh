# shellcheck shell=bash
# Cause: earlyoom, which is set to keep 25 % of the memory available, ends an import that would fit.
# States: daemon-kill
# Curable: yes
# IOPS: 400

set_up() {
  service earlyoom <<'END'
#!/bin/sh
exec /usr/bin/earlyoom -m 25 -r 3600
END
  job import <<'END'
#!/usr/bin/perl
open my $file, '<', '/srv/orders.jsonl' or die;
my %orders;
while (<$file>) { $orders{substr $_, 8, 16} = "$_"; last if $. == 80_000 }
print scalar(keys %orders), "\n";
END
}

run() {
  daemon earlyoom
  batch import 4
}

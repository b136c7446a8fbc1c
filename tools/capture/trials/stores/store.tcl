# A store, as ../trial.sh defines it.
proc serve {size} {
  for {set i 0} {$i < $size} {incr i} {
    lappend records [string repeat [string repeat "[expr {100000000 + $i}] " 10] 10]
  }
  while {[gets stdin request] >= 0} {
    lassign $request count width state
    set found 0
    for {} {$count > 0} {incr count -1} {
      set state [expr {$state * 16807 % 2147483647}]
      set first [expr {$state % ($size - $width + 1)}]
      foreach record [lrange $records $first [expr {$first + $width - 1}]] {
        incr found [string match 10000007* $record]
      }
    }
    puts $found
    flush stdout
  }
}
serve $env(RECORDS)

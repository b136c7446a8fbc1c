# A store, as ../trial.sh defines it. It forks a child for each worker in its arguments.
# Bash is slow, so four records share an element.
declare -a elements
for ((i = 0; i < RECORDS / 4; i++)); do printf -v 'elements[i]' %4000d "$i"; done
for worker; do
  while read -r count width state; do
    for ((bytes = 0; count > 0; count--)); do
      ((state = state * 16807 % 2147483647, first = state % (RECORDS - width + 1)))
      for ((i = first; i < first + width; i += 4)); do ((bytes += ${#elements[i / 4]})); done
    done
    echo "$bytes"
  done <>"$worker/in" 1<>"$worker/out" &
done
wait

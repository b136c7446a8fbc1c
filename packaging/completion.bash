
# Completes configuration keys, and leaves everything else to picocli's function above.
_complete_faultline_keys() {
  local word=${COMP_WORDS[COMP_CWORD]} option=${COMP_WORDS[COMP_CWORD - 1]} keys typed
  if [ "$word" = = ]; then # bash splits --set=KEY at the equals sign
    word=
  elif [ "$option" = = ]; then
    option=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  case $option in
    @KEY_OPTIONS@) ;;
    *)
      _complete_faultline "$@"
      return
      ;;
  esac
  keys='@KEYS@'
  for typed in "${COMP_WORDS[@]:2}"; do
    case $typed in
      @PRESET_KEYS@
    esac
  done
  mapfile -t COMPREPLY < <(compgen -W "$keys" -S = -- "$word")
  compopt -o nospace +o default 2>/dev/null || true
}

complete -F _complete_faultline_keys -o default faultline

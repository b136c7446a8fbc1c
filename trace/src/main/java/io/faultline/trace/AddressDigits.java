package io.faultline.trace;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** What the first addresses of a trace say about their base. */
final class AddressDigits {

  /** What to do where they say too little. */
  static final String AMBIGUOUS =
      "the addresses could be decimal or hexadecimal; add --base 10 or --base 16";

  private static final int FEWEST_ADDRESSES = 16;
  private static final int FEWEST_DIGITS = 5;

  private AddressDigits() {}

  static boolean isPrefixed(String number) {
    return number.startsWith("0x") || number.startsWith("0X");
  }

  static boolean isDigits(String number) {
    return !number.isEmpty() && number.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  /** Whether all have the width of {@code %08x} or more, and some are filled up with zeros. */
  static boolean arePadded(Collection<String> addresses) {
    return addresses.stream().allMatch(one -> one.length() >= 8 && isDigits(one))
        && addresses.stream().anyMatch(one -> one.startsWith("0"));
  }

  /**
   * Whether they vary so much that hexadecimal ones would show a letter: among 16 different
   * addresses, two positions take five different digits each.
   */
  static boolean varyWithoutLetters(Collection<String> addresses) {
    List<String> different = addresses.stream().distinct().toList();
    if (different.size() < FEWEST_ADDRESSES
        || !different.stream().allMatch(AddressDigits::isDigits)) {
      return false;
    }
    int[] seen = new int[Long.SIZE];
    for (String address : different) {
      for (int i = 0; i < Math.min(seen.length, address.length()); i++) {
        seen[i] |= 1 << (address.charAt(address.length() - 1 - i) - '0');
      }
    }
    return Arrays.stream(seen).filter(digits -> Integer.bitCount(digits) >= FEWEST_DIGITS).count()
        >= 2;
  }

  /** Whether they are decimal, since they vary and show no habit of hexadecimal addresses. */
  static boolean areDecimal(Collection<String> addresses) {
    return varyWithoutLetters(addresses)
        && !arePadded(addresses)
        && !addresses.stream().allMatch(one -> one.endsWith("000") || one.equals("0"));
  }

  /** A base for the output. */
  static String inWords(int base) {
    return base == 16 ? "hexadecimal" : "decimal";
  }
}

package io.faultline.protocol;

/** What holds the content of a slot, in the order in which {@code swap_read_folio} asks. */
public enum SlotHolder {
  ZERO_MAP,
  ZSWAP,
  DEVICE
}

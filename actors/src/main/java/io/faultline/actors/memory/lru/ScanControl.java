package io.faultline.actors.memory.lru;

/**
 * What the classic LRU decides once per pass, for all cgroups that the pass visits: {@code
 * prepare_scan_control} in mm/vmscan.c, 6.1.195, 6.12.122 and 7.3.8 [V].
 *
 * @param anonIsLow whether the inactive anonymous lists are too short
 * @param deactivatesAnon whether active anonymous pages may be deactivated
 * @param deactivatesFile whether active file pages may be deactivated
 * @param trimsCache {@code cache_trim_mode}: enough inactive file pages exist, and none thrash
 * @param fileIsTiny whether freeing all file pages would not reach the high watermark
 * @param anonCost the recent cost of reclaiming anonymous pages
 * @param fileCost the recent cost of reclaiming file pages
 */
record ScanControl(
    boolean anonIsLow,
    boolean deactivatesAnon,
    boolean deactivatesFile,
    boolean trimsCache,
    boolean fileIsTiny,
    long anonCost,
    long fileCost) {

  static final ScanControl NONE = new ScanControl(false, true, true, false, false, 0, 0);
}

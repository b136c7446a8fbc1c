import io.faultline.actors.zswap.ShrinkerProtection;
import io.faultline.protocol.Parameters;

/** Each page that is read from the device protects several entries from the next counts. */
public final class Weighted implements ShrinkerProtection {
  private final int weight;
  private long credit;

  public Weighted(Parameters p) {
    weight = p.integer("weight", 1, 0, 1_000_000);
  }

  @Override
  public void readFromDevice() {
    credit += weight;
  }

  @Override
  public long unprotected(long lruSize) {
    long used = Math.min(lruSize, credit);
    credit -= used;
    return lruSize - used;
  }
}

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;

/** A program for 0.1.0, which promised the heuristic and its state. Do not edit it. */
public final class Client {

  static final class Counting extends ReadaheadState {
    int evicted;

    Counting(int hits, long previousPosition, int lastWindow) {
      super(hits, previousPosition, lastWindow);
    }
  }

  public static final class Heuristic implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return state.window(position, pageCluster);
    }

    @Override
    public ReadaheadState newState(int hits, long previousPosition, int lastWindow) {
      return new Counting(hits, previousPosition, lastWindow);
    }

    @Override
    public boolean hearsOfEvictions() {
      return true;
    }

    @Override
    public void swappedOut(ReadaheadState state, int pages) {
      ((Counting) state).evicted += pages;
    }
  }

  public static void main(String[] arguments) {
    ReadaheadHeuristic heuristic = new Heuristic();
    ReadaheadState state = heuristic.newState();
    assertThat(state.hits()).isEqualTo(ReadaheadState.boot().hits());
    heuristic.swappedOut(state, 3);
    heuristic.unusedDropped(state, 1);
    assertThat(((Counting) state).evicted).isEqualTo(3);

    state.set(0, 10, 1);
    heuristic.hit(state, 11, true);
    state.hit();
    assertThat(heuristic.window(state, 20, 3)).isEqualTo(4);
    assertThat(state.lastWindow()).isEqualTo(4);
    assertThat(state.previousPosition()).isEqualTo(10);
    assertThat(heuristic.stride(state)).isZero();
    assertThat(heuristic.byAddresses().newState()).isNotNull();

    ReadaheadHeuristic lambda = (any, position, pageCluster) -> 1 << pageCluster;
    assertThat(lambda.window(ReadaheadState.cold(), 0, 2)).isEqualTo(4);
  }
}

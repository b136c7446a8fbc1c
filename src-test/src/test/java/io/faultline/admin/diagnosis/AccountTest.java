package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Gauge;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row changes a constructed report, in which processes have filled 1000 MiB. */
class AccountTest {
  private static final String MACHINE =
      """
      cron invoked oom-killer: gfp_mask=0xcc0, order=0, oom_score_adj=0
      Mem-Info:
      active_anon:240000 inactive_anon:0 isolated_anon:0
       active_file:10 inactive_file:10 isolated_file:0
       unevictable:0 dirty:0 writeback:0
       slab_reclaimable:100 slab_unreclaimable:900
       mapped:1 shmem:0 pagetables:500 bounce:0
       free:3000 free_pcp:0 free_cma:0
      Node 0 Normal free:12000kB min:12100kB low:15000kB high:18000kB managed:1024000kB
      lowmem_reserve[]: 0 0 0 0
      Node 0 Normal: 3000*4kB (U) 0*8kB 0*16kB = 12000kB
      20 total pagecache pages
      Free swap  = 0kB
      Total swap = 0kB
      262144 pages RAM
      6144 pages reserved
      [ pid ]   uid  tgid total_vm      rss nr_ptes swapents oom_score_adj name
      [   10]     0    10     1000      100       5        0             0 cron
      [   20]    27    20   300000   239000     495        0             0 db
      Out of memory: Killed process 20 (db) total-vm:1200000kB
      """;

  private static final String CGROUP =
      """
      db invoked oom-killer: gfp_mask=0xcc0, order=0, oom_score_adj=0
      memory: usage 102400kB, limit 102400kB, failcnt 9
      kmem: usage 0kB, limit 9007199254740988kB, failcnt 0
      Memory cgroup stats for /db:
      anon 4194304
      file 0
      sock 0
      shmem 0
      slab_reclaimable 0
      slab_unreclaimable 0
      Memory cgroup out of memory: Killed process 20 (db) total-vm:9000kB, anon-rss:4096kB
      """;

  @TempDir Path directory;

  private void check(String report, String changes, State state, String words) throws IOException {
    String log = report;
    for (String change : changes.replace(';', '\n').split("~", -1)) {
      String[] sides = change.split(">", -1);
      assertThat(log).contains(sides[0]);
      log = log.replace(sides[0], sides[1]);
    }
    Diagnosis diagnosis = EvidenceFiles.diagnose(directory, log);

    assertThat(EvidenceFiles.words(diagnosis)).contains(words);
    assertThat(diagnosis.state()).isEqualTo(state);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXHAUSTED | Processes filled | order=0>order=2
          EXHAUSTED | no swap | Free swap  = 0kB;Total swap = 0kB;>
          EXHAUSTED | table of tasks is cut | 239000     495>900 5
          UNDECIDED | unless the swap is zram | anon:240000>anon:40000~Total swap = 0>Total swap = 900000~Mem-Info>Hardware name: VMware;Mem-Info~239000>39000
          HELD_BY_KERNEL | reservation at boot holds 2.95 GiB | 262144>1030144~6144 p>774144 p
          UNDECIDED | does not show what filled | anon:240000>anon:40000~shmem:0>shmem:201000~ unevictable:0 dirty:0 writeback:0;>
          UNDECIDED | full or fragmented | order=0>order=2~free:3000>free:9000~free:12000>free:36000~ 0*16kB = 12000kB>
          UNDECIDED | suspect a leak | 239000>900
          UNDECIDED | add up to more | unreclaimable:900>unreclaimable:200000
          UNDECIDED | were free | anon:240000>anon:140000~free:3000>free:103000~free:12000>free:412000~239000>50000
          UNDECIDED | no single part | anon:240000>anon:110000~shmem:0>shmem:55000~unevictable:0>unevictable:55000~inactive_file:10>inactive_file:40000~239000>50000~20 total>150020 total
          OTHER_KILL | 4 contiguous | order=0>order=2~free:3000>free:9000~free:12000>free:36000
          OTHER_KILL | highatomic | order=0>order=2~free:3000>free:9000~free:12000>free:36000~0*16kB>400*16kB (H)
          OTHER_KILL | Lower vm.min_free_kbytes | anon:240000>anon:140000~free:3000>free:103000~free:12000>free:412000~12100kB low:15000kB high:18000>420000kB low:500000kB high:600000~239000>50000
          OTHER_KILL | did not reclaim | anon:240000>anon:100000~inactive_file:10>inactive_file:140000
          OTHER_KILL | min_ttl_ms tells | cron invoked>kswapd0 invoked~anon:240000>anon:200000~inactive_file:10>inactive_file:40000
          OTHER_KILL | NUMA nodes | 262144>518144~free:3000>free:250000
          OTHER_KILL | only Movable | Normal>Movable~free:12000>free:1000000~262144>518144~free:3000>free:250000~Out of>oom-kill:constraint=CONSTRAINT_CPUSET,nodemask=(null),mems_allowed=0;Out of
          OTHER_KILL | 64-bit kernel | 262144>518144~free:3000>free:250000~0 0 0 0>0 0 0 0;HighMem free:988000kB min:512kB managed:1024000kB
          HELD_BY_KERNEL | Low memory ran out | 262144>1030144~slab_reclaimable:100>slab_reclaimable:230000~free:3000>free:520000~0 0 0 0>0 0 0 0;HighMem free:2068000kB min:512kB managed:3072000kB
          HELD_BY_KERNEL | without a counter hold 826 MiB | anon:240000>anon:40000~239000>39000
          HELD_BY_KERNEL | Graphics drivers hold 781 MiB | anon:240000>anon:40000~free_cma:0>free_cma:0;Node 0 active_anon:160000kB gpu_active:800000kB gpu_reclaim:0kB~239000>39000
          HELD_BY_KERNEL | balloon holds 2.86 GiB | 262144>1030144~6144 p>774144 p~free_cma:0>free_cma:0;Node 0 active_anon:960000kB Balloon:3000000kB
          HELD_BY_KERNEL | Locked pages | anon:240000>anon:40000~unevictable:0>unevictable:200000~shmem:0>shmem:201000
          FAILED_ALLOCATION | Even the reserves | cron invoked oom-killer: gfp_mask=0xcc0, order=0, oom_score_adj=0>cron: page allocation failure: order:0, mode:0xcc0~;[>;#~Out of>#~free:3000>free:0~free:12000>free:0~3000*4>0*4~= 12000>= 0~= 0kB;Total swap = 0>= 900000kB;Total swap = 999999
          FAILED_ALLOCATION | could not wait | cron invoked oom-killer: gfp_mask=0xcc0, order=0, oom_score_adj=0>cron: page allocation failure: order:0, mode:0x820~;[>;#~Out of>#
          """)
  void aMachineGetsTheCauseThatItsFiguresSupport(State state, String words, String changes)
      throws IOException {
    check(MACHINE, changes, state, words);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNDECIDED | do not explain 96 MiB | failcnt 9>failcnt 8
          UNDECIDED | do not explain 66 MiB | usage 0kB>usage 30720kB
          HELD_BY_KERNEL | Socket buffers hold 96 MiB | sock 0>sock 100663296
          HELD_BY_KERNEL | kernel memory hold 96 MiB | usage 0kB>usage 98304kB
          HELD_BY_KERNEL | 8 MiB for kernel memory | usage 102400>usage 12288~0kB, limit 9007199254740988>8192kB, limit 8192
          """)
  void aCgroupGetsTheCauseThatItsFiguresSupport(State state, String words, String changes)
      throws IOException {
    check(CGROUP, changes, state, words);
  }

  @Test
  void withoutSwapAccountingTheTasksShowTheSwapOfACgroup() throws IOException {
    Diagnosis found =
        EvidenceFiles.diagnose(EvidenceFiles.named("reports/cgroup-swap-not-counted.log"));

    assertThat(found.cgroup().orElseThrow().get(Gauge.SWAP_USED)).hasValue(8324326 * 4096.0);
  }

  @Test
  void aFailedAllocationIsNoKill() throws IOException {
    assertThat(EvidenceFiles.diagnose(EvidenceFiles.named("reports/allocation-failure.log")).json())
        .containsEntry("state", "failed-allocation")
        .doesNotContainKey("kill");
  }
}

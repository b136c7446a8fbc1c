import { type Finished, get, Latest } from "./api";
import { h, Status } from "./dom";
import { paired, type Run } from "./run";

type Bisectable = { command: string | null; workload: string | null };

/** The command that finds the commits behind a difference between two kernel versions. */
export class BisectOffer {
  readonly element = h("div", { class: "bisect" });
  private readonly loading = new Latest((why, retry) => {
    const status = new Status();
    status.fail(why, retry);
    this.element.replaceChildren(status.element);
  });
  private shown: (Finished | undefined)[] = [];

  show([a, b]: Run[]): void {
    if (this.shown[0] === a?.finished && this.shown[1] === b?.finished) return;
    this.shown = [a?.finished, b?.finished];
    this.loading.stop();
    this.element.replaceChildren();
    if (!a?.finished || !b?.finished || a.finished.settings.kernel === b.finished.settings.kernel) return;
    this.loading.begin(async (signal) => {
      const { command, workload } = await get<Bisectable>("bisect", paired(a, b), signal);
      if (!command) return;
      const note = workload ? ` The runs differ in other settings too, and it uses those of run ${workload}.` : "";
      this.element.replaceChildren(
        h(
          "p",
          { class: "hint" },
          `To find the commits behind a difference between these kernels, run this command where the server was started.${note}`,
        ),
        h("pre", { class: "command" }, command),
      );
    });
  }
}

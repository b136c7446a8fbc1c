package io.faultline.actors.virtualtime;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.LocalActorRef;
import akka.dispatch.MessageDispatcher;
import java.util.ArrayList;
import java.util.List;
import scala.collection.Iterator;

/** Akka tells the watchers of an actor about its end in the order of their random identifiers. */
final class Watchers {

  private Watchers() {}

  /**
   * The watchers that Akka is about to tell through a dispatcher, in Akka's order. The parent is
   * not among them, because it is told first. The list is empty once all have been told.
   */
  static List<ActorCell> of(ActorRef ended, MessageDispatcher dispatcher) {
    List<ActorCell> cells = new ArrayList<>();
    if (ended instanceof LocalActorRef local) {
      ActorCell cell = local.underlying();
      Iterator<ActorRef> each = cell.akka$actor$dungeon$DeathWatch$$watchedBy().iterator();
      while (each.hasNext()) {
        if (each.next() instanceof LocalActorRef watcher
            && !watcher.equals(cell.parent())
            && watcher.underlying().dispatcher().equals(dispatcher)) {
          cells.add(watcher.underlying());
        }
      }
    }
    return cells;
  }
}

package io.faultline.architecture;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Follows a message through the source of one package, from an actor's {@code onMessage} to the
 * parts that handle its groups. A group is a sealed sub-interface of the actor's message type.
 */
final class MessageHandlers {

  /**
   * What an actor does with its messages.
   *
   * @param protocol its message type
   * @param handled the records that have a branch
   * @param open the handlers whose chain of {@code instanceof} does not end in a failure
   */
  record Actor(String name, Class<?> protocol, Set<Class<?>> handled, List<String> open) {}

  private final List<ClassTree> classes = new ArrayList<>();
  private final List<MethodTree> methods = new ArrayList<>();

  private MessageHandlers(List<String> sources) throws IOException {
    List<JavaFileObject> files = sources.stream().map(MessageHandlers::file).toList();
    JavacTask parser =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, files);
    for (CompilationUnitTree unit : parser.parse()) {
      classes.addAll(all(ClassTree.class, unit));
      methods.addAll(all(MethodTree.class, unit));
    }
  }

  /**
   * The actors in the sources of one package.
   *
   * @param protocols finds a message type by its name
   */
  static List<Actor> read(List<String> sources, Function<String, Class<?>> protocols)
      throws IOException {
    MessageHandlers handlers = new MessageHandlers(sources);
    List<Actor> actors = new ArrayList<>();
    for (ClassTree type : handlers.classes) {
      if (type.getExtendsClause() instanceof ParameterizedTypeTree base
          && simpleName(base.getType()).equals("MachineActor")) {
        Class<?> protocol = protocols.apply(simpleName(base.getTypeArguments().get(0)));
        Actor actor =
            new Actor(
                type.getSimpleName().toString(), protocol, new HashSet<>(), new ArrayList<>());
        for (Tree member : type.getMembers()) {
          if (member instanceof MethodTree method && method.getName().contentEquals("onMessage")) {
            actor.handled().addAll(handlers.handled(actor, method, 0, protocol));
          }
        }
        actors.add(actor);
      }
    }
    return actors;
  }

  /** The records of a message type or of a group. */
  static List<Class<?>> records(Class<?> type) {
    return family(type).filter(Class::isRecord).toList();
  }

  private static Stream<Class<?>> family(Class<?> type) {
    return type.isSealed()
        ? Stream.concat(
            Stream.of(type),
            Stream.of(type.getPermittedSubclasses()).flatMap(MessageHandlers::family))
        : Stream.of(type);
  }

  private List<Class<?>> handled(Actor actor, MethodTree method, int parameter, Class<?> type) {
    String message = method.getParameters().get(parameter).getName().toString();
    return handled(actor, method.getName().toString(), method.getBody(), message, type);
  }

  /** The records of {@code type} that the code handles. It handles all if it tells none apart. */
  private List<Class<?>> handled(
      Actor actor, String handler, Tree code, String message, Class<?> type) {
    List<Class<?>> handled = new ArrayList<>(records(type));
    List<IfTree> chains =
        all(IfTree.class, code).stream()
            .filter(chain -> chain.getCondition().toString().contains(message + " instanceof "))
            .toList();
    if (chains.isEmpty()) {
      passedOn(actor, code, message, type).forEach(handled::retainAll);
      return handled;
    }
    List<Class<?>> branches = new ArrayList<>();
    StatementTree last = chains.get(0);
    while (last instanceof IfTree branch) {
      for (InstanceOfTree test : all(InstanceOfTree.class, branch.getCondition())) {
        if (test.getExpression().toString().equals(message)) {
          branches.addAll(handledInBranch(actor, handler, test, branch.getThenStatement()));
        }
      }
      last = branch.getElseStatement();
    }
    if (!fails(last, message)) {
      List<List<Class<?>>> rest = last == null ? List.of() : passedOn(actor, last, message, type);
      if (rest.isEmpty()) {
        actor.open().add(handler);
      }
      rest.forEach(branches::addAll);
    }
    handled.retainAll(branches);
    return handled;
  }

  private List<Class<?>> handledInBranch(
      Actor actor, String handler, InstanceOfTree test, StatementTree branch) {
    List<VariableTree> bound =
        test.getPattern() == null ? List.of() : all(VariableTree.class, test.getPattern());
    String message =
        bound.isEmpty() ? test.getExpression().toString() : bound.get(0).getName().toString();
    return family(actor.protocol())
        .filter(type -> type.getSimpleName().equals(simpleName(test.getType())))
        .flatMap(
            type ->
                type.isSealed()
                    ? handled(actor, handler, branch, message, type).stream()
                    : Stream.<Class<?>>of(type))
        .toList();
  }

  /** For each method that gets the message from the code and tells its kinds apart, its records. */
  private List<List<Class<?>>> passedOn(Actor actor, Tree code, String message, Class<?> type) {
    List<List<Class<?>>> handled = new ArrayList<>();
    for (MethodInvocationTree call : all(MethodInvocationTree.class, code)) {
      int parameter = call.getArguments().stream().map(Tree::toString).toList().indexOf(message);
      for (MethodTree method : methods) {
        if (parameter >= 0
            && method.getName().contentEquals(simpleName(call.getMethodSelect()))
            && method.getParameters().size() == call.getArguments().size()
            && method.getBody() != null
            && !all(MethodInvocationTree.class, method).contains(call)
            && accepts(actor, method.getParameters().get(parameter), type)
            && tellsApart(actor, method, parameter, type)) {
          handled.add(handled(actor, method, parameter, type));
        }
      }
    }
    return handled;
  }

  private boolean tellsApart(Actor actor, MethodTree method, int parameter, Class<?> type) {
    String message = method.getParameters().get(parameter).getName().toString();
    return method.toString().contains(message + " instanceof ")
        || !passedOn(actor, method.getBody(), message, type).isEmpty();
  }

  private static boolean accepts(Actor actor, VariableTree parameter, Class<?> type) {
    String declared = simpleName(parameter.getType());
    return declared.equals(actor.protocol().getSimpleName())
        || family(actor.protocol())
            .anyMatch(
                group -> group.getSimpleName().equals(declared) && group.isAssignableFrom(type));
  }

  private static boolean fails(@Nullable StatementTree last, String message) {
    return last instanceof BlockTree block
        && block
            .getStatements()
            .toString()
            .matches("throw (MachineActor\\.)?unhandled\\(" + message + "\\);");
  }

  private static String simpleName(Tree name) {
    return name.toString().substring(name.toString().lastIndexOf('.') + 1);
  }

  /** The nodes of one kind, outer ones first. */
  private static <T> List<T> all(Class<T> kind, Tree root) {
    List<T> found = new ArrayList<>();
    new TreeScanner<@Nullable Void, @Nullable Void>() {
      @Override
      public @Nullable Void scan(@Nullable Tree node, @Nullable Void unused) {
        if (kind.isInstance(node)) {
          found.add(kind.cast(node));
        }
        return super.scan(node, null);
      }
    }.scan(root, null);
    return found;
  }

  private static JavaFileObject file(String source) {
    return new SimpleJavaFileObject(
        URI.create("string:///Actor.java"), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return source;
      }
    };
  }
}

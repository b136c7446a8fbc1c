package io.faultline.config;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Loads the user's class path. A class of a source file takes precedence over all others. */
final class OwnClassLoader extends URLClassLoader {

  /** A class that was compiled in memory. */
  record Compiled(byte[] code, SourceFile source) {}

  /** The frames of its classes have this name in a stack trace. */
  static final String NAME = "class-path";

  private final SortedMap<String, Compiled> compiled;

  /** The class path as the user gave it. */
  final String classPath;

  /** Kept because a class stays loaded when its file changes. */
  private final Map<String, Optional<String>> fingerprints = new TreeMap<>();

  OwnClassLoader(
      String classPath,
      List<URL> libraries,
      SortedMap<String, Compiled> compiled,
      ClassLoader parent) {
    super(NAME, libraries.toArray(URL[]::new), parent);
    this.compiled = compiled;
    this.classPath = classPath;
  }

  /** The top-level classes of the source files. */
  List<String> sourceClasses() {
    return compiled.keySet().stream().filter(name -> name.indexOf('$') < 0).toList();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Compiled own = compiled.get(name);
    if (own == null) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      try {
        return loaded != null ? loaded : defineClass(name, own.code(), 0, own.code().length);
      } catch (SecurityException e) {
        throw new LinkageError(e.getMessage(), e); // a package of the JDK
      }
    }
  }

  /** See {@link OwnClasses#fingerprint}. */
  synchronized Optional<String> fingerprint(String className) {
    return fingerprints.computeIfAbsent(className, this::computeFingerprint);
  }

  private Optional<String> computeFingerprint(String className) {
    try {
      if (!isOwn(className)) {
        return Optional.empty();
      }
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      TreeSet<String> seen = new TreeSet<>(List.of(className));
      Deque<String> pending = new ArrayDeque<>(seen);
      SortedMap<String, byte[]> contents = new TreeMap<>();
      while (!pending.isEmpty()) {
        String name = pending.remove();
        Compiled own = compiled.get(name);
        byte[] code = own == null ? classFile(name) : own.code();
        if (own == null) {
          contents.put(name, code);
        } else { // each JDK compiles a source differently, and generates other classes for it
          String text = own.source().text();
          contents.put(text, text.getBytes(StandardCharsets.UTF_8));
        }
        for (String used : usedClasses(code)) {
          if (seen.add(used) && isOwn(used)) {
            pending.add(used);
          }
        }
      }
      contents.values().forEach(digest::update);
      return Optional.of(HexFormat.of().formatHex(digest.digest()));
    } catch (IOException e) {
      throw new ConfigError("cannot read the class " + className + ": " + e, e);
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every Java platform has SHA-256", impossible);
    }
  }

  /** A library that Faultline bundles is not the user's, even if the user passes it too. */
  private boolean isOwn(String className) {
    String file = fileOf(className);
    return compiled.containsKey(className)
        || (findResource(file) != null && getParent().getResource(file) == null);
  }

  private byte[] classFile(String className) throws IOException {
    try (InputStream in = getResourceAsStream(fileOf(className))) {
      if (in == null) {
        throw new IOException(fileOf(className) + " cannot be opened");
      }
      return in.readAllBytes();
    }
  }

  /** The bytecode of a class that this loader can load. */
  InputStream code(String className) throws IOException {
    Compiled own = compiled.get(className);
    return new ByteArrayInputStream(own == null ? classFile(className) : own.code());
  }

  static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }

  /** The classes in the constant pool of a class file (Java Virtual Machine Specification, 4.4). */
  private static List<String> usedClasses(byte[] code) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(code));
    in.skipNBytes(8);
    int count = in.readUnsignedShort();
    Map<Integer, String> texts = new TreeMap<>();
    List<Integer> classes = new ArrayList<>();
    for (int index = 1; index < count; index++) {
      switch (in.readUnsignedByte()) {
        case 1 -> texts.put(index, in.readUTF());
        case 7 -> classes.add(in.readUnsignedShort());
        case 8, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        case 5, 6 -> { // a long or a double takes two entries
          in.skipNBytes(8);
          index++;
        }
        default -> in.skipNBytes(4);
      }
    }
    return classes.stream()
        .map(index -> texts.getOrDefault(index, "").replaceAll("^\\[+L?|;$", "").replace('/', '.'))
        .toList();
  }
}

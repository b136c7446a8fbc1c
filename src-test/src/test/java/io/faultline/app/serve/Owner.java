package io.faultline.app.serve;

import java.net.URI;

/** What the user who started a server sends to it. */
final class Owner {

  private Owner() {}

  /** The value of the header {@code Authorization} for a printed address. */
  static String authorization(String address) {
    return "Bearer " + token(address);
  }

  static String token(String address) {
    return address.substring(address.indexOf("?token=") + "?token=".length());
  }

  static int port(String address) {
    return URI.create(address).getPort();
  }
}

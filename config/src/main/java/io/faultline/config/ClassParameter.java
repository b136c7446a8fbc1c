package io.faultline.config;

/**
 * One parameter of a user class, with its value in an experiment. Values are in canonical form,
 * such as {@code 64MiB}.
 *
 * @param className the binary name of the class
 * @param name the name that the class declares
 * @param value the value in effect
 * @param defaultValue the value that applies if the experiment sets none
 * @param accepted the type and its bounds in words, such as "a whole number from 0 to 8"
 */
public record ClassParameter(
    String className, String name, String value, String defaultValue, String accepted) {}

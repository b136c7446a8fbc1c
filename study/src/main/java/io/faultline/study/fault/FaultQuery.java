package io.faultline.study.fault;

/**
 * Which faults to find.
 *
 * @param task empty for any
 * @param nanos the wanted fault is the first at or after this time of the measured phase
 * @param number and it has at least this number
 */
public record FaultQuery(Fault.Kind kind, String task, long nanos, long number) {}

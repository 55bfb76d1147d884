package ackward.brokers.api;

/** A consumer of some release (from 2.0.0). */
public interface Receiver {
    /** Reads partition 0 from this offset, or from the group's committed offset if it is negative. */
    void assign(String topic, long offset);

    void subscribe(String topic);

    /** Polls for up to 100 ms and returns whether any record arrived. */
    boolean poll();

    void commitOffsets();

    void close();
}

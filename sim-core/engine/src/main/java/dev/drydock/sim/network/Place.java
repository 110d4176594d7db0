package dev.drydock.sim.network;

/**
 * A place in a topology.
 *
 * @param region such as {@code dallas}; not empty
 * @param zone inside the region; may be empty
 * @param rack inside the zone; may be empty
 */
public record Place(String region, String zone, String rack) {
    public Place {
        if (region.isEmpty()) {
            throw new IllegalArgumentException("a place needs a region");
        }
    }

    /**
     * Parses {@code region}, {@code region/zone} or {@code region/zone/rack}.
     *
     * @throws IllegalArgumentException if the text is none of these
     */
    public static Place parse(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length > 3) {
            throw new IllegalArgumentException("a place must be region, region/zone or region/zone/rack, not " + text);
        }
        return new Place(parts[0], parts.length > 1 ? parts[1] : "", parts.length > 2 ? parts[2] : "");
    }

    /** True if this place is the other one or inside it: {@code dallas/z1} is in {@code dallas}. */
    public boolean isIn(Place other) {
        return region.equals(other.region)
                && (other.zone.isEmpty() || zone.equals(other.zone))
                && (other.rack.isEmpty() || rack.equals(other.rack));
    }

    @Override
    public String toString() {
        return rack.isEmpty() ? zone.isEmpty() ? region : region + "/" + zone : region + "/" + zone + "/" + rack;
    }
}

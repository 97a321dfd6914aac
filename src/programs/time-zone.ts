// All hosts share the time zone of the thread.
const zoneOf = (timeZone?: string): string => new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;

export const isZoneInForce = (zone: string): boolean => {
  try {
    return zoneOf(zone) === zoneOf();
  } catch {
    // `Intl` doesn't know the zone.
    return false;
  }
};

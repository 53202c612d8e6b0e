import type { Zone } from '#shared/halls/venue'

/** The default zone colours, distinguishable on both light and dark backgrounds. */
const usual = [
  '#8257bd',
  '#1b8a85',
  '#dda63c',
  '#e8a898',
  '#4f9bd9',
  '#c2456f',
  '#7fb142',
  '#9a6b3f',
  '#7f8aa3',
  '#e2703a',
]

/** @param place the zone's index in the plan's list */
export function colourOf(zone: Zone, place: number): string {
  return zone.colour ?? usual[place % usual.length] ?? ''
}

/** Black or white, whichever is legible on `colour`. */
export function inkOn(colour: string): string {
  const part = (at: number) => Number.parseInt(colour.slice(at, at + 2), 16)
  return 0.3 * part(1) + 0.59 * part(3) + 0.11 * part(5) > 135 ? '#141821' : '#ffffff'
}

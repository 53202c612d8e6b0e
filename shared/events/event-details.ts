import { z } from 'zod'
import { currency } from '../base/money'
import { type Event, instant, type event as storedEvent } from './event'

/**
 * All fields of the event form. An unset field is an empty string or `null`. For `salesFrom` and `salesUntil`, `null`
 * means the default: on sale immediately, until half an hour after the start. Online sales follow the counter's unless
 * they have their own times.
 */
export const eventDetails = z
  .strictObject({
    name: z.string().trim().min(1).max(160),
    presenter: z.string().trim().max(160),
    type: z.string().trim().min(1).max(60),
    location: z.string().trim().min(1).max(120),
    description: z.string().trim().max(4_000),
    start: instant,
    end: instant.nullable().default(null),
    doors: instant.nullable(),
    salesFrom: instant.nullable(),
    salesUntil: instant.nullable(),
    onlineFrom: instant.nullish(),
    onlineUntil: instant.nullish(),
    currency,
  })
  .refine(({ start, end }) => !end || Date.parse(end) > Date.parse(start), {
    path: ['end'],
    message: 'ends before it starts',
  })
  .refine(({ doors, start }) => !doors || Date.parse(doors) <= Date.parse(start), {
    path: ['doors'],
    message: 'opens after the start',
  })
  .refine(
    ({ salesFrom: from, salesUntil: until }) => !from || !until || Date.parse(from) < Date.parse(until),
    {
      path: ['salesUntil'],
      message: 'ends before it begins',
    },
  )
export type EventDetails = z.infer<typeof eventDetails>
export type EventField = keyof EventDetails
/** Fails to compile if a field is missing from the stored event. */
export const eventFields = eventDetails.keyof().options satisfies (keyof typeof storedEvent.shape)[]

/** The form's fields for this event. */
export function detailsOf(event: Event): EventDetails {
  const { name, presenter = '', type, location, description, start, currency } = event
  const { end = null, doors = null, salesFrom = null, salesUntil = null } = event
  const { onlineFrom = null, onlineUntil = null } = event
  const times = { start, end, doors, salesFrom, salesUntil, onlineFrom, onlineUntil }
  return { name, presenter, type, location, description, ...times, currency }
}

/** The event with the form's fields applied. Other fields are unchanged. */
export function withDetails(
  event: Pick<Event, 'eventId' | 'slug' | 'venueId' | 'status'> & Partial<Event>,
  details: EventDetails,
): Event {
  const {
    presenter: _presenter,
    end: _end,
    doors: _doors,
    salesFrom: _from,
    salesUntil: _until,
    onlineFrom: _onlineFrom,
    onlineUntil: _onlineUntil,
    ...others
  } = event
  const { presenter, end, doors, salesFrom, salesUntil, onlineFrom, onlineUntil, ...always } = details
  return {
    ...others,
    ...always,
    ...(presenter && { presenter }),
    ...(end && { end }),
    ...(doors && { doors }),
    ...(salesFrom && { salesFrom }),
    ...(salesUntil && { salesUntil }),
    ...(onlineFrom && { onlineFrom }),
    ...(onlineUntil && { onlineUntil }),
  }
}

/** Turns `Harbour Lights: Sola Vey` into `harbour-lights-sola-vey`, for URLs and id prefixes. Non-Latin letters are dropped. */
export function slugOf(name: string): string {
  return name
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60)
    .replace(/-+$/, '')
}

/** Returns an unused id: `ticket` if it is free, and otherwise `ticket-2`, `ticket-3` and so on. */
export function freeId(wanted: string, taken: readonly string[]): string {
  if (!taken.includes(wanted)) return wanted
  for (let n = 2; ; n++) if (!taken.includes(`${wanted}-${n}`)) return `${wanted}-${n}`
}

import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { z } from 'zod'
import { type OrderEntry, orderEntry } from '#shared/orders/entries/entry'
import { type Place, place, ticketLine } from '#shared/orders/order'

/** The minimum number of tickets at which lines are packed. Shorter lists stay plain, which is easier to read. */
const packedFrom = 101

type StoredTicketLine = z.infer<typeof ticketLine>

const kind = ticketLine.omit({ slot: true, placeLabel: true })
type TicketLineKind = z.infer<typeof kind>

/**
 * The label is omitted if it is the same as in the previous row. From format version 6, a row can end with the rest of the
 * ticket's id, whose beginning is the `ticketId` of its kind.
 */
type PackedTicketLine = [kind: number, slot: number, placeLabel?: string, idEnd?: string]

/** A group has thousands of rows, and this custom check is ten times faster than a schema. */
const row = z.custom<PackedTicketLine>(
  value =>
    Array.isArray(value) &&
    value.length <= 4 &&
    value.every((part, n) => n < 2 || typeof part === 'string') &&
    Number.isInteger(value[0]) &&
    Number.isInteger(value[1]) &&
    value[1] >= 0 &&
    value[1] <= 999_999,
)

const packedLines = z
  .strictObject({ kinds: z.array(kind), rows: z.array(row) })
  .refine(({ kinds, rows }) => rows.every(([n]) => n in kinds) && (rows[0]?.length ?? 3) >= 3)
  .transform(({ kinds, rows }): StoredTicketLine[] => {
    let lastLabel = ''
    return rows.map(([n, slot, placeLabel = lastLabel, idEnd]) => {
      lastLabel = placeLabel
      const line = { ...(kinds[n] as TicketLineKind), slot, placeLabel }
      return idEnd ? { ...line, ticketId: line.ticketId + idEnd } : line
    })
  })

/** The slots of each area, in their original order. */
const packedPlaces = z
  .array(place.omit({ slot: true }).extend({ slots: z.array(z.number().int().min(0).max(999_999)) }))
  .transform((areas): Place[] =>
    areas.flatMap(({ slots, ...area }) => slots.map(slot => ({ ...area, slot }) as Place)),
  )

/** Accepts stored places in either form, and always yields the plain form. */
export const storedPlaces = z.union([z.array(place), packedPlaces])

/** Accepts stored lines in either form, and always yields the plain form. */
export const storedLines = z.union([z.array(ticketLine), packedLines])

/**
 * Packs a group's lines, so that 2,000 lines with their claims and order fit into etcd's request limit of 1.5 MiB.
 * Lines that differ only in slot and label store their other fields once. Short lists stay plain, and so do lines that
 * have little in common.
 * @param packsIds whether the format version allows ticket ids in the rows
 */
export function packLines(lines: readonly StoredTicketLine[], packsIds = false): unknown {
  if (lines.length < packedFrom) return lines
  const kinds: TicketLineKind[] = []
  const numbers = new Map<string, number>()
  let before: { line: StoredTicketLine; n: number } | undefined
  const rows = lines.map((whole): PackedTicketLine => {
    const [, idStart, idEnd] = (packsIds && whole.ticketId?.match(/^(.+\.)(.+)$/)) || []
    const line = idStart ? { ...whole, ticketId: idStart } : whole
    const { slot, placeLabel } = line
    const n = before && sameKind(before.line, line) ? before.n : numberOf(line)
    const sameLabel = before?.line.placeLabel === placeLabel
    before = { line, n }
    if (idEnd) return [n, slot, placeLabel, idEnd]
    return sameLabel ? [n, slot] : [n, slot, placeLabel]
  })
  return kinds.length * 4 > lines.length ? lines : { kinds, rows }

  function numberOf({ slot: _, placeLabel: __, ...rest }: StoredTicketLine): number {
    const text = JSON.stringify(rest)
    const n = numbers.get(text) ?? kinds.push(rest) - 1
    numbers.set(text, n)
    return n
  }
}

/** A quick check that two lines differ only in slot and label, as most neighbouring lines do. */
function sameKind(a: StoredTicketLine, b: StoredTicketLine): boolean {
  const fields = Object.keys(a)
  return (
    fields.length === Object.keys(b).length &&
    fields.every(field => field === 'slot' || field === 'placeLabel' || a[field] === b[field])
  )
}

/** Packs a group's places, so that consecutive places in one area store that area only once. */
export function packPlaces(places: readonly Place[]): unknown {
  if (places.length < packedFrom) return places
  const areas: { eventId: string; areaId: string; slots: number[] }[] = []
  for (const { eventId, areaId, slot } of places) {
    const last = areas.at(-1)
    if (last?.eventId === eventId && last.areaId === areaId) last.slots.push(slot)
    else areas.push({ eventId, areaId, slots: [slot] })
  }
  return areas
}

/** A group has several entries for each ticket. They are so alike that compression leaves about a twentieth of their size. */
export const packEntries = (entries: readonly OrderEntry[]): unknown =>
  entries.length < packedFrom ? entries : deflateRawSync(JSON.stringify(entries)).toString('base64')

function unpackEntries(text: string): unknown {
  try {
    return JSON.parse(inflateRawSync(Buffer.from(text, 'base64')).toString())
  } catch {
    // Fails validation, so the order is reported as unreadable.
    return undefined
  }
}

/** Accepts stored entries in either form, and always yields the plain form. */
export const storedEntries = z.union([
  z.array(orderEntry),
  z.string().transform(unpackEntries).pipe(z.array(orderEntry)),
])

/** Whether a stored order needs its schema to unpack it, so that parsing its JSON is not enough. */
export const hasPackedParts = (text: string): boolean => /"(?:kinds":\[|slots":\[|entries":")/.test(text)

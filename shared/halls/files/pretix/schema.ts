import { z } from 'zod'

/* One lenient schema for all three versions of the pretix seating plan format. Missing or invalid fields are undefined. */

const maybe = <T extends z.ZodType>(schema: T) => schema.optional().catch(undefined)
const list = <T extends z.ZodType>(item: T) => z.array(item).catch([])

const text = maybe(z.union([z.string(), z.number().transform(String)]))
const figure = z.union([z.number(), z.string().min(1).transform(Number).pipe(z.number())])
const point = z.object({ x: figure, y: figure })
const size = z.object({ width: figure, height: figure })

const seat = z
  .object({
    seat_guid: text,
    seat_number: text,
    position: maybe(point),
    category: text,
    // Oldest format only.
    price: text,
    taken: maybe(z.boolean()),
  })
  .catch({})

const row = z
  .object({
    row_number: text,
    row_label: text,
    position: maybe(point),
    seats: list(seat),
    // Older formats only.
    number_of_seats: maybe(figure),
    seats_spacing: maybe(figure),
  })
  .catch({ seats: [] })

const area = z
  .object({
    position: maybe(point),
    rotation: maybe(figure),
    color: text,
    shape: text,
    polygon: maybe(z.object({ points: z.array(point) })),
    rectangle: maybe(size),
    ellipse: maybe(z.object({ radius: point })),
    circle: maybe(z.object({ radius: figure })),
    text: maybe(z.union([z.string(), z.object({ text: z.string() }).transform(caption => caption.text)])),
    // Older formats have only rectangles.
    width: maybe(figure),
    height: maybe(figure),
  })
  .catch({})

const zone = z.object({
  name: text,
  zone_id: text,
  position: maybe(point),
  rows: list(row),
  areas: list(area),
})

export const pretixPlan = z.object({
  name: text,
  size: maybe(size),
  categories: list(z.object({ name: text, color: text, price: text })),
  zones: z.array(zone),
})
export type PretixPlan = z.infer<typeof pretixPlan>
export type PretixZone = z.infer<typeof zone>
export type PretixRow = z.infer<typeof row>
export type PretixArea = z.infer<typeof area>

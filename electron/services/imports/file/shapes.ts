import { z } from 'zod'
import { currencyDigits } from '#shared/base/currencies'
import { typedPrice } from '#shared/base/money'
import { event } from '#shared/events/event'
import { listedNames } from '#shared/events/venue-lists'
import { dateIn, type SlashOrder } from './dates'

/** Regional settings, none of which TickETCD stores. */
export interface Locale {
  currency: string
  timeZone: string
  /** `day-first` or `month-first`, if the user has specified how to read `7/4/2024`. */
  dates?: string | undefined
}

/** A field parsed by `read`, whether or not it is quoted in the file. */
const field = <T>(wanted: string, read: (text: string) => T | undefined) =>
  z
    .union([z.string(), z.number(), z.boolean()], `is missing, or is not ${wanted}`)
    .transform((given, context) => {
      const value = read(String(given).trim())
      if (value === undefined) context.addIssue(`is ${JSON.stringify(given)}, which is not ${wanted}`)
      return value ?? z.NEVER
    })

/** TickETCD stores an empty form field as is, and treats it as 0. */
const whole = (least: number) =>
  field(least < 0 ? 'a whole number up to 1000000' : 'a whole number from 0 to 1000000', text =>
    /^(-?\d+(\.0{1,2})?)?$/.test(text) && Number(text) >= least && Number(text) <= 1_000_000
      ? Number(text)
      : undefined,
  )

/** Removes floating-point noise, as in 23.990000000000002, and trailing zeros beyond the currency's precision. */
function priceIn(text: string, currency: string): number | undefined {
  const rounded = Number(text).toFixed(currencyDigits(currency))
  const isRounded = Math.abs(Number(text) - Number(rounded)) < 1e-9 && !/^\d+\.\d{3}$/.test(text)
  return typedPrice(isRounded ? rounded : text, currency)
}

const truth = new Map([
  ['true', true],
  ['false', false],
])

const words = (most: number | null) => {
  const wrong = `must be a text of 1 to ${most} characters`
  return z
    .string(wrong)
    .regex(/\S/, wrong)
    .max(most ?? 0, wrong)
}

const record = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape, 'is not a JSON object')
const list = <Item extends z.ZodType>(item: Item) => z.array(item, 'is not a JSON list')

/** TickETCD's aggregates. Error messages about a user never quote a value. */
export function shapesIn({ currency, timeZone }: Locale, order: SlashOrder) {
  const date = field('a clear date such as 2024-03-14 13:45', text => {
    const dated = dateIn(text, timeZone, order)
    return dated && { ...dated, text }
  })
  return {
    user: record({
      name: words(120),
      email: z.string('is not a text').trim().nullish(),
      password: z.union([z.string(), z.number().transform(String)], 'is not a text').nullish(),
      role: words(40).default('user'),
    }),
    event: record({
      name: words(event.shape.name.maxLength),
      description: z.string('is not a text').max(4_000, 'has more than 4000 characters').default(''),
      location: words(listedNames.locations.maxLength),
      type: words(listedNames.eventTypes.maxLength),
      date,
      current_quantity: field('a whole number', text =>
        /^-?\d*(\.0+)?$/.test(text) ? Number(text) : undefined,
      ).optional(),
    }),
    ticket: record({
      total_quantity: whole(0),
      current_quantity: whole(-1_000_000),
      price: field(`a price in ${currency}`, text => priceIn(text, currency)),
    }),
    purchase: list(record({ date, tickets: list(record({ type: words(80), quantity: whole(0) })) })),
    favourite: list(words(200)),
    notification: record({
      limit: whole(0),
      active: field('true or false', text => truth.get(text.toLowerCase())).default(false),
    }),
    eventTypes: list(words(listedNames.eventTypes.maxLength)),
    locations: list(words(listedNames.locations.maxLength)),
    ticketTypes: list(words(listedNames.ticketTypes.maxLength)),
    /** The venue has its own index. */
    search: z.unknown(),
  }
}

export type ShopRecordKind = keyof ReturnType<typeof shapesIn>
export type ShopRecordValue<K extends ShopRecordKind> = z.output<ReturnType<typeof shapesIn>[K]>

/** The keys of the static lists. */
export const listKeys = {
  eventTypes: 'event:types',
  locations: 'event:locations',
  ticketTypes: 'ticket:types',
}

/** The first matching pattern wins. A username may contain colons; an event id may not. */
const keyForms: [ShopRecordKind, RegExp][] = [
  ...Object.entries(listKeys).map(([kind, key]): [ShopRecordKind, RegExp] => [
    kind as ShopRecordKind,
    new RegExp(`^${key}$`),
  ]),
  ['user', /^user:(.{1,200})$/s],
  ['event', /^event:([^:]{1,200})$/],
  ['ticket', /^ticket:([^:]+):(.{1,80})$/],
  ['purchase', /^purchase:(.+):([^:]+)$/s],
  ['notification', /^notification:(.+):([^:]+)$/s],
  ['favourite', /^favou?rite:(.+)$/s],
  ['search', /^search:/],
]

export function kindOfKey(key: string): { kind: ShopRecordKind; parts: string[] } | undefined {
  const [kind, form] = keyForms.find(([, form]) => form.test(key)) ?? []
  return kind && { kind, parts: form?.exec(key)?.slice(1) ?? [] }
}

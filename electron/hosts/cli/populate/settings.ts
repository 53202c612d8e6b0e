import { z } from 'zod'
import { id } from '#shared/base/ids'
import { isTimeZone } from '#shared/base/local-time'
import { currency } from '#shared/base/money'
import { CommandFailure } from '../command'

/* Each setting describes the values it accepts, for use in the validation error. */
const number = (least: number, most: number) =>
  z.number().min(least).max(most).describe(`a number from ${least} to ${most}`)
const whole = (least: number, most: number) =>
  number(least, most).int().describe(`a whole number from ${least} to ${most}`)
const probability = number(0, 1)
const count = whole(0, 100_000_000)
const day = z.iso.date().describe('a day such as 2026-11-20')
const names = z
  .array(z.string().min(1).max(60))
  .min(1)
  .max(1_000)
  .describe('a list of names of up to 60 characters')
const ids = z
  .array(id)
  .min(1)
  .max(20)
  .describe('a list of up to 20 names made of letters, digits and hyphens')

const fields = {
  events: count.default(200),
  users: count.default(1_000),
  purchases: count.default(2_000),
  seed: whole(0, 2_147_483_647).default(1),
  adminProbability: probability.default(0.01),
  favouriteProbability: probability.default(0.2),
  notificationProbability: probability.default(0.2),
  triggerProbability: probability.default(0.3),
  seatedProbability: probability.default(0.1),
  locations: names.optional(),
  types: names.default(['Comedy', 'Concert', 'Dance', 'Family', 'Film', 'Talk', 'Theatre']),
  ticketTypes: ids.default(['pink', 'blue', 'green', 'red']),
  priceMin: number(0, 1_000_000).default(8),
  priceMax: number(0, 1_000_000).default(90),
  ticketsMin: whole(1, 100_000).default(50),
  ticketsMax: whole(1, 100_000).default(400),
  from: day.optional(),
  to: day.optional(),
  currency: currency.describe('a code such as EUR').default('EUR'),
  timeZone: z
    .string()
    .refine(isTimeZone)
    .describe('a time zone such as Europe/Lisbon')
    .default('Europe/Lisbon'),
  password: z.string().min(8).max(200).describe('8 to 200 characters').default('populate'),
}

const given = z.strictObject(fields)

/** The settings for a population. Prices are in whole currency units, and dates are UTC days. */
export type PopulateSettings = Omit<z.output<typeof given>, 'from' | 'to'> & { from: string; to: string }
export type SettingName = keyof typeof fields
export const settingNames = Object.keys(fields) as SettingName[]

/** The flag for a setting: `adminProbability` becomes `--admin-probability`. */
export function flagOf(name: SettingName): string {
  return name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)
}

/** A list is given as one comma-separated flag. Text settings are taken unchanged. */
const lists = new Set<SettingName>(['locations', 'types', 'ticketTypes'])
const words = new Set<SettingName>(['from', 'to', 'currency', 'timeZone', 'password'])

/** Converts the flags to the shape of a configuration file. */
export function settingsFromFlags(
  values: Readonly<Record<string, string | boolean | undefined>>,
): Record<string, unknown> {
  const said: Record<string, unknown> = {}
  for (const name of settingNames) {
    const text = values[flagOf(name)]
    if (typeof text !== 'string') continue
    if (words.has(name)) said[name] = text
    else if (lists.has(name)) said[name] = text.split(',').map(item => item.trim())
    // Keep a non-numeric value as a string, so that the error can quote it. An empty string would otherwise become 0.
    else said[name] = text.trim() === '' || Number.isNaN(Number(text)) ? text : Number(text)
  }
  return said
}

/**
 * Applies the defaults to the settings. `to` defaults to `today`, and `from` defaults to 90 days earlier.
 * @throws CommandFailure naming the invalid setting and the problem
 */
export function completeSettings(said: Record<string, unknown>, today: string): PopulateSettings {
  const parsed = given.safeParse(said)
  if (!parsed.success) throw new CommandFailure(problemOf(parsed.error, said), 2)
  const { to = today, from = daysBefore(to, 90), ...rest } = parsed.data
  const settings = { ...rest, from, to }
  const wrong =
    (from >= to && `--from ${from} is not before --to ${to}`) ||
    (rest.priceMin > rest.priceMax && '--price-min is above --price-max') ||
    (rest.ticketsMin > rest.ticketsMax && '--tickets-min is above --tickets-max') ||
    (rest.purchases > 0 && rest.events === 0 && 'purchases need events')
  if (wrong) throw new CommandFailure(`These settings conflict: ${wrong}.`, 2)
  return settings
}

function problemOf(error: z.ZodError, said: Record<string, unknown>): string {
  const [issue] = error.issues
  if (issue?.code === 'unrecognized_keys')
    return `populate has no setting ${issue.keys.join(', ')}. The available settings are ${settingNames.join(', ')}.`
  const name = issue?.path[0] as SettingName
  const refused = name === 'password' ? '' : `, not "${said[name]}"`
  return `--${flagOf(name)} takes ${fields[name].unwrap().description}${refused}.`
}

function daysBefore(date: string, days: number): string {
  return new Date(Date.parse(date) - days * 86_400_000).toISOString().slice(0, 10)
}

import { isTimeZone } from '#shared/base/local-time'
import type { Locale } from '../../../../services/imports/file/shapes'
import { type CliCommand, CommandFailure, type Invocation } from '../../command'

export const shopOptions = {
  'allow-rejected': { type: 'boolean' },
  currency: { type: 'string' },
  'time-zone': { type: 'string' },
  dates: { type: 'string' },
  'full-hashes': { type: 'boolean' },
  'take-back': { type: 'boolean' },
} satisfies CliCommand['options']

export type ShopFlags = ReturnType<typeof shopFlags>

/** @throws CommandFailure */
export function shopFlags({ values }: Invocation) {
  const locale: Partial<Locale> = {}
  if ('currency' in values) locale.currency = String(values.currency).toUpperCase()
  if ('time-zone' in values) locale.timeZone = String(values['time-zone'])
  if (locale.currency !== undefined && !Intl.supportedValuesOf('currency').includes(locale.currency))
    throw new CommandFailure('--currency takes a code such as EUR.', 2)
  if (locale.timeZone !== undefined && !isTimeZone(locale.timeZone))
    throw new CommandFailure('--time-zone takes a name such as Europe/Lisbon.', 2)
  if (values.dates === 'day-first' || values.dates === 'month-first') locale.dates = values.dates
  else if ('dates' in values) throw new CommandFailure('--dates takes day-first or month-first.', 2)
  if (values.trial && values['take-back'])
    throw new CommandFailure('--take-back cannot be used with --trial.', 2)
  return {
    locale,
    isTrial: values.trial === true,
    allowsRejected: values['allow-rejected'] === true,
    hashesFully: values['full-hashes'] === true,
    takesBack: values['take-back'] === true,
  }
}

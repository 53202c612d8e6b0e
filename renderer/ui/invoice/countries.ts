import { format } from '../text'

const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']

/** JavaScript engines expose the time zones as a property, a method, or both. */
type Regional = Intl.Locale & { timeZones?: readonly string[]; getTimeZones?: () => readonly string[] }

interface Country {
  code: string
  name: string
  timeZones: readonly string[]
}

let known: readonly Country[] | undefined

/** The countries that the runtime knows, by name. */
function countries(): readonly Country[] {
  const names = new Intl.DisplayNames(format.locale, { type: 'region', fallback: 'none' })
  known ??= letters
    .flatMap(first => letters.map(second => first + second))
    .flatMap(code => {
      const locale: Regional = new Intl.Locale(`und-${code}`)
      const name = names.of(code)
      const timeZones = locale.getTimeZones?.() ?? locale.timeZones ?? []
      // The runtime reads a former code as today's: DD as DE. Kosovo has no time zone of its own.
      const isCountry = locale.region === code && (timeZones.length > 0 || code === 'XK')
      return name && isCountry ? [{ code, name, timeZones }] : []
    })
    .sort((one, other) => one.name.localeCompare(other.name, format.locale))
  return known
}

/** The country of a time zone: `IE` for `Europe/Dublin`. Empty if there is none, as for UTC. */
export function countryOfTimeZone(timeZone: string): string {
  return countries().find(({ timeZones }) => timeZones.includes(timeZone))?.code ?? ''
}

/** The countries as the options of a field, after an empty one. */
export const countryOptions = () => [
  { value: '', label: '' },
  ...countries().map(({ code, name }) => ({ value: code, label: name })),
]

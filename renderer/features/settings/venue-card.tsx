import { useState } from 'react'
import { usualDayStart } from '#shared/base/business-day'
import { countryOfTimeZone, currencyOfCountry, typedTimeZone } from '#shared/base/countries'
import { taxNumberName } from '#shared/base/region'
import { type VenueSettings, venueSettings } from '#shared/settings/contract'
import { mayCall } from '#shared/users/roles'
import { inOrder, useEvents } from '../../stores/events'
import { useUser } from '../../stores/session'
import { useIsEnabled } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { CurrencySelect } from '../../ui/currency-select'
import { timeOfDay } from '../../ui/dates'
import { TextField } from '../../ui/field'
import { problemsIn } from '../../ui/problems-in'
import { Select } from '../../ui/select'
import { SuggestField } from '../../ui/suggest-field'
import { format } from '../../ui/text'
import { region } from '../../ui/text/language'
import { settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { TownFields, townLabels } from '../../ui/town-fields'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'

const text = settingsText.house
const labels = townLabels(text)
const { problems: say } = settingsText
const ownZone = Intl.DateTimeFormat().resolvedOptions().timeZone
const zones = Intl.supportedValuesOf('timeZone')
/** The business day must roll over before noon. */
const hours = Array.from({ length: 12 }, (_, hour) => `${String(hour).padStart(2, '0')}:00`)
const currencyIn = (timeZone: string) => currencyOfCountry(region?.country ?? countryOfTimeZone(timeZone))
const noVenue: VenueSettings = {
  name: '',
  city: '',
  postalCode: '',
  address: '',
  taxNumber: '',
  bankAccount: '',
  paperNote: '',
  accent: '',
  currency: currencyIn(ownZone) ?? 'EUR',
  timeZone: ownZone,
  businessDayStartsAt: usualDayStart,
}

/** Sets the venue's printed details, time zone, business day and currency. */
export function VenueCard({
  now,
  onSaved,
}: {
  now: VenueSettings | undefined
  onSaved(venue: VenueSettings): void
}) {
  const user = useUser()
  const { draft, seen, isDirty, set, forget } = useDraft('house', now ?? noVenue)
  const exists = now !== undefined
  const save = useAction(async (before: VenueSettings, wanted: VenueSettings) => {
    onSaved(await terminal.settings.setVenue({ wanted, ...(exists && { seen: before }) }))
    forget()
  })
  const takesPostcode = useIsEnabled('changes')
  // A new venue's currency is derived from its country, or else its time zone, until the user chooses one.
  const [isCurrencyChosen, setCurrencyChosen] = useState(false)
  const zone = draft.timeZone === seen.timeZone ? seen.timeZone : typedTimeZone(draft.timeZone)
  const usualCurrency = !region && zone !== seen.timeZone && zone ? currencyIn(zone) : undefined
  const zoneHint =
    usualCurrency && usualCurrency !== draft.currency
      ? text.usualCurrency(usualCurrency)
      : zone === draft.timeZone
        ? undefined
        : zone
  const setZone = (timeZone: string) => {
    const currency = !exists && !isCurrencyChosen && currencyIn(typedTimeZone(timeZone) ?? '')
    set({ timeZone, ...(currency && { currency }) })
  }
  const { country } = useDraft('country', { region }).draft.region ?? {}
  const isProposed = !exists && !isCurrencyChosen && draft.currency === seen.currency
  const wanted = {
    ...draft,
    timeZone: zone ?? '',
    currency: (isProposed && currencyOfCountry(country)) || draft.currency,
  }
  const field = (name: keyof VenueSettings, problems: FormProblems) => ({
    name,
    label: labels[name],
    value: draft[name] ?? '',
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(wanted)}
      onSave={() => save.run(seen, wanted)}
      locked={mayCall('admin', user?.role) ? undefined : text.adminOnly}
    >
      {problems => (
        <>
          <TextField {...field('name', problems)} dir="auto" />
          <TextField {...field('address', problems)} dir="auto" />
          <TownFields
            field={part => field(part, problems)}
            usual={takesPostcode ? ['city', 'state', 'postalCode'] : ['city']}
          />
          <TextField {...field('paperNote', problems)} dir="auto" />
          <TextField
            {...field('taxNumber', problems)}
            label={taxNumberName(region) ?? text.taxNumber}
            maxLength={40}
          />
          <TextField {...field('bankAccount', problems)} maxLength={120} />
          <SuggestField
            {...field('timeZone', problems)}
            onValue={setZone}
            offers={zones}
            hint={zoneHint}
            spellCheck={false}
          />
          <CurrencySelect
            label={text.currency}
            value={wanted.currency}
            onValue={currency => {
              setCurrencyChosen(true)
              set({ currency })
            }}
          />
          {zone && zone !== seen.timeZone && <ShiftedTimes from={seen.timeZone} to={zone} />}
          <TextField
            {...field('accent', problems)}
            hint={text.accentHint}
            onValue={value => set({ accent: value.trim().toLowerCase() })}
            spellCheck={false}
          />
          <Select
            {...field('businessDayStartsAt', problems)}
            options={[...new Set([...hours, draft.businessDayStartsAt])].map(value => ({
              value,
              label: format.clock(value),
            }))}
          />
        </>
      )}
    </SettingsCard>
  )
}

/** Start times are stored as instants, so changing the time zone shifts their local time. */
function ShiftedTimes({ from, to }: Record<'from' | 'to', string>) {
  const first = inOrder(useEvents()).find(({ start }) => timeOfDay(start, from) !== timeOfDay(start, to))
  if (!first) return null
  return (
    <div className="col-span-2">
      <Callout tone="warn" title={text.shifted(timeOfDay(first.start, from), timeOfDay(first.start, to))}>
        {text.shiftedMore}
      </Callout>
    </div>
  )
}

function problemsOf(venue: VenueSettings): FormProblems {
  const { name, city, state = '', postalCode, address, paperNote, accent, timeZone } = venue
  const { shape } = venueSettings
  return problemsIn({
    name: textProblem(shape.name, name, say),
    city: textProblem(shape.city, city, say),
    state: textProblem(shape.state, state, say),
    postalCode: textProblem(shape.postalCode.unwrap(), postalCode, say),
    address: textProblem(shape.address, address, say),
    paperNote: textProblem(shape.paperNote, paperNote, say),
    accent: !shape.accent.safeParse(accent).success && say.accent,
    timeZone: !timeZone && say.zone,
  })
}

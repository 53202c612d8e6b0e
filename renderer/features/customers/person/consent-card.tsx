import { useState } from 'react'
import { type ConsentPurpose, type ConsentSource, type Profile, purposes } from '#shared/customers/profile'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { Chip } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { customersText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { answeredWhen } from '../consent-words'

const text = customersText.consent
const sources = (['counter', 'telephone', 'letter'] as const).map(value => ({
  value,
  label: text.answered(text.sources[value]),
}))

/** A customer's consents. Each answer is saved immediately, with today's date and the selected source. */
export function ConsentCard({ person, reload }: { person: Profile; reload(): Promise<void> }) {
  const timeZone = useTimeZone()
  const [source, setSource] = useState<ConsentSource>('counter')
  const { state, run } = useAction(async (purpose: ConsentPurpose, isGiven: boolean) => {
    await terminal.customerRecords.setConsent({ username: person.username, purpose, isGiven, source })
    await reload()
  })
  const how = (
    <Select<ConsentSource>
      label={text.source}
      labelShown={false}
      size="small"
      value={source}
      options={sources}
      onValue={setSource}
    />
  )
  return (
    <Card title={text.title} aside={how}>
      <div className="grid grid-cols-1 gap-1.5 px-4 py-3">
        {purposes.map(purpose => {
          const consent = person.consents?.[purpose]
          return (
            <fieldset
              key={purpose}
              aria-label={text.purposes[purpose]}
              className="flex min-w-0 items-center gap-1.5"
            >
              <p className="min-w-0 grow">
                {text.purposes[purpose]}
                <span className="block text-ink-faint text-meta">
                  {consent ? answeredWhen(consent, timeZone) : text.notAsked}
                </span>
              </p>
              {[true, false].map(isGiven => (
                <Chip
                  key={String(isGiven)}
                  pressed={consent?.isGiven === isGiven}
                  onClick={() => void run(purpose, isGiven)}
                >
                  {isGiven ? text.yes : text.no}
                </Chip>
              ))}
            </fieldset>
          )
        })}
        <FailureCallout state={state} />
      </div>
    </Card>
  )
}

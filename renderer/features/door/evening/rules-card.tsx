import { useEffect } from 'react'
import type { DoorEntries } from '#shared/door/contract'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { named } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { unsavedDrafts } from '../../../ui/use-unsaved'
import { text } from '../words'

const words = text.rules
const useUnsaved = unsavedDrafts<string>()

export function RulesCard({ eventId, entries }: { eventId: string; entries: DoorEntries }) {
  const isManager = mayCall('manager', useUser()?.role)
  const reentry = useAction(
    async (isAllowed: boolean) => void (await terminal.entries.setReentry({ eventId, isAllowed })),
  )
  return (
    <Card
      title={words.title}
      aside={!isManager && <span className="text-ink-soft text-meta">{words.managers}</span>}
    >
      <div className="grid min-h-0 gap-2 overflow-y-auto px-4 py-2">
        <CheckBox
          label={words.reentry}
          checked={entries.allowsReentry}
          disabled={!isManager}
          onChecked={reentry.run}
        />
        <FailureCallout state={reentry.state} />
        <p className="text-ink-soft">{words.questions}</p>
        {entries.prices.map(price => (
          <Question key={price.priceType} {...price} isManager={isManager} />
        ))}
      </div>
    </Card>
  )
}

/** Saves on Enter and when the user leaves the field or page. If saving fails, the text stays in the field. */
function Question({
  priceType,
  name,
  question,
  isManager,
}: DoorEntries['prices'][number] & { isManager: boolean }) {
  const [typed, setDraft] = useUnsaved(priceType)
  const draft = isManager ? typed : undefined
  const save = useAction(async () => {
    if (draft === undefined) return
    await terminal.entries.setQuestion({ priceType, question: draft })
    setDraft(now => (now === draft ? undefined : now))
  })
  useEffect(() => () => void save.run(), [save.run])
  return (
    <>
      <TextField
        label={named(name)}
        placeholder={words.noQuestion}
        maxLength={60}
        readOnly={!isManager}
        value={draft ?? question}
        onValue={value => setDraft(() => value)}
        onBlur={() => save.run()}
        onKeyDown={({ key }) => key === 'Enter' && save.run()}
      />
      <FailureCallout state={save.state} />
    </>
  )
}

import { useEffect, useRef, useState } from 'react'
import type { EventSummary } from '#shared/events/contract'
import type { Hold } from '#shared/holds/contract'
import { guestsAtOnce, longestName, readGuestLines } from '#shared/holds/guest-lines'
import { maySell, ruleOf } from '#shared/holds/rules'
import { slotCount } from '#shared/selling/block'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { laterText } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useForm } from '../../ui/use-form'
import { useRead } from '../../ui/use-latest'
import { usePageKeys } from '../../ui/use-page-keys'
import { holdName } from './hold-name'

const text = laterText.guestListsText
const keyOf = ({ why }: Hold) => JSON.stringify(why)

/** Takes a pasted list, and the hold that its places come from. */
export function GuestForm({ event: { eventId, blocked }, onDone }: { event: EventSummary; onDone(): void }) {
  const { answer: list } = useRead(() => terminal.holds.list({ eventId }), blocked)
  const holds = list?.holds.filter(({ why }) => maySell(ruleOf(list.rules, why), 'manager')) ?? []
  // The choice outlasts a list, and its hold: the next guests must not get somebody else's places unasked.
  const [from, setFrom] = useState<string>()
  const usual = holds.find(({ why }) => why.kind === 'artist') ?? holds[0]
  if (from === undefined && usual) setFrom(keyOf(usual))
  const hold = holds.find(own => keyOf(own) === from)
  const { draft, field, problems, submit, action, made } = useForm({
    blank: () => ({ lines: '', host: '' }),
    keptAs: `guests ${eventId}`,
    problemsOf({ lines, host }) {
      const { guests, wrong } = readGuestLines(lines, host)
      if (wrong.length > 0)
        return {
          lines: wrong
            .slice(0, 8)
            .map(({ line, problem }) => text.wrong[problem](line))
            .join(' '),
        }
      if (guests.length === 0) return { lines: text.noLines }
      if (guests.length > guestsAtOnce) return { lines: text.tooMany(guestsAtOnce) }
      return hold ? {} : { from: text.usedUp }
    },
    async send({ lines, host }) {
      const why = hold?.why
      if (!why) return
      const { guests } = readGuestLines(lines, host.trim() || (why.holder ?? ''))
      return terminal.holds.addGuests({ eventId, from: why, reason: text.reason, guests }).finally(onDone)
    },
  })
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => form.current?.querySelector('textarea')?.focus(), [])
  usePageKeys({ 'Ctrl+Enter': () => form.current?.requestSubmit() }, { keepsFocus: true })
  const { guests, wrong } = readGuestLines(draft.lines, draft.host)
  const needed = guests.reduce((sum, { count }) => sum + count, 0)
  const options = holds.map(own => ({
    value: keyOf(own),
    label: `${slotCount(own.ranges)} × ${holdName(own.why)}`,
  }))
  return (
    <Card title={text.add} className="w-80 shrink-0">
      <form
        ref={form}
        onSubmit={submit}
        noValidate
        className="grid grid-cols-1 gap-2 overflow-y-auto px-4 py-3"
      >
        {made && (
          <Callout tone={made.known + made.apart.length > 0 ? 'warn' : 'ok'} title={text.added(made.added)}>
            {made.known > 0 && text.known(made.known)}{' '}
            {made.differing.length > 0 && text.differing(made.differing.join('; '))}{' '}
            {made.apart.length > 0 && text.apart(made.apart)}
          </Callout>
        )}
        <FailureCallout state={action.state} />
        {action.state.status === 'failed' && <p className="text-ink-soft text-meta">{text.again}</p>}
        <TextArea
          {...field('lines')}
          label={text.lines}
          rows={6}
          hint={
            wrong[0]
              ? text.wrong[wrong[0].problem](wrong[0].line)
              : needed > 0
                ? text.read(guests.length, needed)
                : text.linesHint
          }
        />
        {holds.length > 0 ? (
          <Select
            name="from"
            label={text.from}
            value={hold ? keyOf(hold) : ''}
            options={hold ? options : [{ value: '', label: text.chooseHold }, ...options]}
            onValue={setFrom}
          />
        ) : (
          list && !made && <Callout tone={problems.from ? 'danger' : 'warn'} title={text.noHold} />
        )}
        {problems.from && holds.length > 0 && <Callout tone="danger" title={problems.from} />}
        <TextField
          {...field('host')}
          label={text.host}
          placeholder={hold?.why.holder}
          maxLength={longestName}
        />
        <Button type="submit" kind="primary" keys="Ctrl+Enter" busy={action.busy}>
          {text.add}
        </Button>
      </form>
    </Card>
  )
}

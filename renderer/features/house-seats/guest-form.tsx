import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { EventSummary } from '#shared/events/contract'
import type { Guest, HouseSeatHold } from '#shared/house-seats/contract'
import { type ListedGuest, longestName } from '#shared/house-seats/guest-cells'
import { guestKey, guestsAtOnce, listedByName, readGuestLines } from '#shared/house-seats/guest-lines'
import { maySell, ruleOf } from '#shared/house-seats/rules'
import { sum } from '#shared/orders/worth'
import { slotCount } from '#shared/selling/block'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { exportText, laterText } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useForm } from '../../ui/use-form'
import { useRead } from '../../ui/use-latest'
import { usePageKeys } from '../../ui/use-page-keys'
import { useWaitingList } from '../waiting/use-waiting-list'
import { holdName } from './hold-name'
import { ReadGuests } from './read-guests'

const text = laterText.guestListsText
const keyOf = ({ why }: HouseSeatHold) => JSON.stringify(why)
/** A place that is returned to an expired hold stays in the hold for a few seconds. */
const isOver = ({ releaseAt }: HouseSeatHold['why']) =>
  releaseAt !== undefined && Date.parse(releaseAt) <= venueNow()

/** The hold most recently used for guests, keyed by performance. */
const lastUsed = new Map<string, string>()

interface GuestFormProps {
  event: EventSummary
  guestsSoFar: readonly Guest[]
  /** Rendered below the table of pasted lines. If the input is a single word, that word is passed in as a possible search term. */
  children(word: string): ReactNode
  onDone(): void
}

/** Accepts a pasted guest list and the hold to take places from, and previews the parsed list. */
export function GuestForm({
  event: { eventId, name, blocked },
  guestsSoFar,
  children,
  onDone,
}: GuestFormProps) {
  const { answer: list } = useRead(() => terminal.holds.list({ eventId }), blocked)
  const holds =
    list?.holds.filter(({ why }) => !isOver(why) && maySell(ruleOf(list.rules, why), 'manager')) ?? []
  // The selection persists from one list to the next, even if the hold no longer exists. Otherwise the next guests could
  // silently get places from another hold.
  const [from, setFrom] = useState(lastUsed.get(eventId))
  const [only, another] = holds
  if (from === undefined && only && !another) setFrom(keyOf(only))
  const hold = holds.find(hold => keyOf(hold) === from)
  const [sent, setSent] = useState<string>()
  const read = (lines: string, host: string) =>
    readGuestLines(lines, hold?.why.holder ?? '', host.trim(), name)
  const { draft, field, problems, submit, action, made } = useForm({
    blank: () => ({ lines: '', host: '' }),
    keptAs: `guests ${eventId}`,
    keepsEdits: true,
    problemsOf({ lines, host }) {
      const { guests, wrong } = read(lines, host)
      if (wrong.length > 0) return { lines: text.toCorrect(wrong.length) }
      if (guests.length === 0) return { lines: text.noLines }
      if (guests.length > guestsAtOnce) return { lines: text.tooMany(guestsAtOnce) }
      return hold ? {} : { from: from === undefined ? text.whichHold : text.usedUp }
    },
    async send({ lines, host }) {
      if (!hold) return
      const { why } = hold
      setSent(lines)
      lastUsed.set(eventId, keyOf(hold))
      const { guests } = read(lines, host)
      return terminal.holds
        .addGuests({ eventId, from: why, reason: exportText.stored.guestList, guests })
        .finally(onDone)
    },
  })
  const hasFailed = action.state.status === 'failed' && sent === draft.lines
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => form.current?.querySelector('textarea')?.focus(), [])
  usePageKeys({ 'Ctrl+Enter': () => form.current?.requestSubmit() }, { keepsFocus: true })
  const { lines, guests, wrong } = read(draft.lines, draft.host)
  const listed = listedByName(guestsSoFar)
  const waiting = new Set(
    useWaitingList(eventId).flatMap(request =>
      request.standing === 'waiting' || request.offer ? guestKey(request) : [],
    ),
  )
  const stillWaiting = guestsSoFar.filter(guest => waiting.has(guestKey(guest))).map(({ name }) => name)
  const lacking = (guest: ListedGuest) => guest.count - (listed.get(guestKey(guest))?.places.length ?? 0)
  const coming = guests.filter(guest => lacking(guest) > 0)
  const needed = sum(coming.map(lacking))
  function goToLine(line: number) {
    const area = form.current?.querySelector('textarea')
    const end = draft.lines.split('\n', line).join('\n').length
    area?.setSelectionRange(end, end)
    area?.focus()
  }
  const options = holds.map(hold => ({
    value: keyOf(hold),
    label: `${slotCount(hold.ranges)} × ${holdName(hold.why)}`,
  }))
  return (
    <>
      <div className="flex min-w-0 grow flex-col gap-3">
        {lines.length > 0 && <ReadGuests lines={lines} listed={listed} waiting={waiting} onLine={goToLine} />}
        {children(/^\S+$/.test(draft.lines) ? draft.lines : '')}
      </div>
      <Card title={text.add} className="w-80 shrink-0">
        <form
          ref={form}
          onSubmit={submit}
          noValidate
          className="grid grid-cols-1 gap-2 overflow-y-auto px-4 py-3"
        >
          {made && (
            <Callout
              tone={made.known + made.apart.length > 0 ? 'warn' : 'ok'}
              title={
                made.added === 0 && made.grown.length > 0 ? text.grown(made.grown) : text.added(made.added)
              }
            >
              {made.known > 0 && text.known(made.known)}{' '}
              {made.added > 0 && made.grown.length > 0 && text.grown(made.grown)}{' '}
              {made.differing.length > 0 && text.differing(made.differing.join('; '))}{' '}
              {made.apart.length > 0 && text.apart(made.apart)}
            </Callout>
          )}
          {stillWaiting.length > 0 && (
            <Callout tone="warn" title={text.alsoWaiting([...new Set(stillWaiting)])} />
          )}
          {hasFailed && <FailureCallout state={action.state} />}
          {hasFailed && <p className="text-ink-soft text-meta">{text.again}</p>}
          <TextArea
            {...field('lines')}
            label={text.lines}
            rows={6}
            className="min-h-[28vh]"
            hint={
              wrong[0]
                ? text.toCorrect(wrong.length)
                : needed > 0
                  ? text.read(coming.length, needed)
                  : text.linesHint
            }
          />
          {holds.length > 0 ? (
            <Select
              name="from"
              label={text.from}
              value={hold ? keyOf(hold) : ''}
              options={
                hold
                  ? options
                  : [
                      { value: '', label: from === undefined ? text.chooseHold : text.chooseAnother },
                      ...options,
                    ]
              }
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
    </>
  )
}

import { useState } from 'react'
import type { VoucherView } from '#shared/codes/contract'
import { isRefusal } from '#shared/contract/refusals'
import { useEvents } from '../../stores/events'
import { useTimeZone } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { DateTimeField } from '../../ui/date-time-field'
import { shortDay, timeOfDay, venueNow } from '../../ui/dates'
import { exactEdit } from '../../ui/exact-edit'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { NumberField } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { codesText } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'
import { CodeField } from './code-field'
import { newVoucher, type VoucherDraft, voucherDraftOf, voucherFrom, voucherProblems } from './voucher-draft'

const text = codesText.vouchers
const kinds = (['percentage', 'amount', 'set-price'] as const).map(value => ({
  value,
  label: text.kinds[value],
}))

export interface VoucherFormProps {
  /** The voucher to edit, or undefined to create a new one. */
  changed: VoucherView | undefined
  currency: string
  onDone(): void
  /** Called when the voucher has changed since the list was read. */
  onStale(): void
  onKeep(): void
}

export function VoucherForm({ changed, currency, onDone, onStale, onKeep }: VoucherFormProps) {
  const timeZone = useTimeZone()
  const [stored] = useState(changed)
  const [seen] = useState(() => stored && voucherDraftOf(stored, timeZone, currency))
  const [tries] = useState(createTryIds)
  const { draft, problems, field, set, action, made, submit } = useForm({
    blank: () => seen ?? newVoucher(),
    problemsOf: typed => voucherProblems(typed, timeZone, currency, seen ? undefined : venueNow()),
    keptAs: seen ? undefined : 'new-voucher',
    async send(sent) {
      const wanted = voucherFrom(sent, timeZone, currency)
      const voucher = {
        code: sent.code.trim(),
        ...(stored && seen
          ? exactEdit(stored, { seen: voucherFrom(seen, timeZone, currency), wanted })
          : { wanted }),
      }
      await tries.send(terminal.codes.setVoucher, voucher).catch((failure: unknown) => {
        if (isRefusal(failure, 'EDITED_MEANWHILE')) onStale()
        throw failure
      })
      onDone()
      return voucher.code
    },
  })

  return (
    <Card
      title={changed ? text.editTitle(changed.code) : text.newTitle}
      className="max-h-full min-h-0 overflow-hidden"
    >
      <form onSubmit={submit} noValidate autoComplete="off" className="flex min-h-0 flex-col">
        <div className="grid min-h-0 gap-3 overflow-y-auto p-4">
          <CodeField
            {...field('code')}
            disabled={changed !== undefined}
            onAnother={() => set({ code: newVoucher().code })}
          />
          <TextField label={text.name} {...field('name')} hint={text.nameHint} dir="auto" />
          <div className="grid grid-cols-[minmax(0,1fr)_--spacing(28)] items-start gap-2">
            <Select
              label={text.kind}
              value={draft.kind}
              options={kinds}
              onValue={kind => set({ kind, figure: '' })}
            />
            {draft.kind === 'percentage' ? (
              <TextField
                {...field('figure')}
                label={text.share}
                unit="%"
                inputMode="decimal"
                className="figures text-right"
              />
            ) : (
              <MoneyField
                {...field('figure')}
                label={draft.kind === 'amount' ? text.sum : text.price}
                currency={currency}
              />
            )}
          </div>
          <NumberField label={text.maxUses} {...field('maxUses')} hint={text.maxUsesHint} />
          <DateTimeField label={text.from} {...field('from')} timeZone={timeZone} hint={text.fromHint} />
          <DateTimeField
            label={text.until}
            {...field('until')}
            timeZone={timeZone}
            hint={text.untilHint}
            isEnd
          />
          <EventChoice draft={draft} problem={problems.events} onDraft={set} />
        </div>
        <div className="grid shrink-0 gap-2 border-line border-t bg-sunken p-4">
          <FailureCallout state={action.state} />
          {made && <Callout tone="ok" title={text.made(made)} />}
          <Button type="submit" kind="primary" busy={action.busy}>
            {changed ? text.save : text.make}
          </Button>
          {changed && <Button onClick={onKeep}>{text.keep}</Button>}
        </div>
      </form>
    </Card>
  )
}

/** Selects all events or specific upcoming ones. An event stays selected even after it has ended. */
function EventChoice({
  draft,
  problem,
  onDraft,
}: {
  draft: VoucherDraft
  problem: string | undefined
  onDraft(draft: VoucherDraft): void
}) {
  const zone = useTimeZone()
  const { ids, byId } = useEvents()
  const choices = (['all', 'some'] as const).map(value => ({
    value,
    label: value === 'all' ? text.allEvents : text.someEvents,
  }))
  const shown = [...new Set([...draft.eventIds, ...ids])]
  const toggle = (eventId: string) => {
    const { eventIds } = draft
    const isChosen = eventIds.includes(eventId)
    onDraft({
      ...draft,
      eventIds: isChosen ? eventIds.filter(one => one !== eventId) : [...eventIds, eventId],
    })
  }
  return (
    <div className="grid gap-1.5">
      <Select
        label={text.events}
        value={draft.isForAll ? 'all' : 'some'}
        options={choices}
        onValue={which => onDraft({ ...draft, isForAll: which === 'all' })}
      />
      {!draft.isForAll && (
        <fieldset className="max-h-36 overflow-y-auto rounded-control border border-line-control p-1.5">
          <legend className="sr-only">{text.someEvents}</legend>
          {shown.map(eventId => {
            const event = byId.get(eventId)
            return (
              <label key={eventId} className="flex h-7 items-center gap-2 px-1">
                <input
                  type="checkbox"
                  checked={draft.eventIds.includes(eventId)}
                  onChange={() => toggle(eventId)}
                  className="size-4 shrink-0 accent-accent-fill"
                />
                <span className="min-w-0 grow truncate">{event?.name ?? eventId}</span>
                {event && (
                  <span className="shrink-0 text-ink-faint text-meta">
                    {shortDay(event.start, zone)} {timeOfDay(event.start, zone)}
                  </span>
                )}
              </label>
            )
          })}
        </fieldset>
      )}
      {problem && (
        <p role="alert" className="text-danger text-meta">
          {problem}
        </p>
      )}
    </div>
  )
}

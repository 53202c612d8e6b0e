import { useLayoutEffect, useState } from 'react'
import { pin } from '#shared/contract/approvals'
import type { DrawersState } from '#shared/contract/drawers'
import { typedMinor } from '#shared/domain/money'
import type { ShiftMark } from '#shared/domain/shift-mark'
import type { MadeKind } from '#shared/drawer/movement'
import { type Drawer, markOf, safe } from '#shared/drawer/shift'
import { useUser } from '../../../stores/session'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { Select } from '../../../ui/select'
import { approvalText, counterText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { drawerPaperText, drawerText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'
import { FormFoot } from '../basket/form-foot'
import { useOwnKeys } from '../tender/use-own-keys'
import type { Moved } from './moved-note'
import { useAnswer } from './use-answer'

const text = drawerText.movement

interface MovementProps {
  house: DrawersState
  drawer: Drawer
  kinds: readonly MadeKind[]
  /** The closed shift that the movement corrects. */
  corrects?: ShiftMark
  /** Default: that of the drawer's shift. */
  currency?: string
  onLeave(): void
  onDone(moved: Moved): void
}

/** Records cash that goes into or out of a drawer without a sale. The arrows choose the kind. */
export function MovementForm(props: MovementProps) {
  const { house, drawer, kinds, corrects, onLeave, onDone } = props
  const { number, shift } = drawer
  const currency = props.currency ?? shift?.currency ?? house.currency
  const { witnessFromMinor } = house.rules
  const own = useUser()?.username
  const { answer: approvers = [] } = useAnswer(() => terminal.approvals.approvers(), '')
  const witnesses = approvers.filter(({ username }) => username !== own)
  const minorOf = (amount: string) => typedMinor(amount.trim(), currency) ?? 0
  const needsWitness = (amount: string) => witnessFromMinor !== null && minorOf(amount) >= witnessFromMinor
  const witnessOf = (by: { username: string; pin: string }) => ({
    ...by,
    username: by.username || (witnesses[0]?.username ?? ''),
  })

  const [tries] = useState(createTryIds)
  const { draft, field, set, problems, submit, action } = useForm({
    blank: () => ({ kind: kinds[0] ?? 'drop', amount: '', reason: '', witness: { username: '', pin: '' } }),
    problemsOf: ({ amount, reason, witness }) => ({
      ...(minorOf(amount) === 0 && { amount: text.noAmount }),
      ...(!reason.trim() && { reason: drawerText.noReason }),
      ...(needsWitness(amount) && !pin.safeParse(witness.pin).success && { witness: approvalText.missing }),
    }),
    async send({ kind, amount, reason, witness }) {
      const amountMinor = minorOf(amount)
      const slip = await tries.send(terminal.drawers.move, {
        ...(corrects && { corrects }),
        ...(shift && number !== safe && { shift: markOf(shift) }),
        ...(needsWitness(amount) && { witness: witnessOf(witness) }),
        kind,
        amountMinor,
        currency,
        reason,
      })
      onDone({ day: slip.day, number: slip.number, kind, amountMinor, currency })
    },
  })
  const step = (by: number) => set({ kind: kinds[kinds.indexOf(draft.kind) + by] ?? draft.kind })
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave })
  useLayoutEffect(() => root.current?.querySelector('input')?.focus(), [root])

  return (
    <form ref={root} onSubmit={submit} noValidate aria-label={text.title} className="grid gap-2">
      <h2 className="text-panel">{text.title}</h2>
      <div className="grid grid-cols-2 items-start gap-1.5">
        <Select
          {...field('kind')}
          label={text.kind}
          size="touch"
          options={kinds.map(value => ({ value, label: drawerPaperText.movements[value] }))}
        />
        <MoneyField
          {...field('amount')}
          label={text.amount}
          size="touch"
          currency={currency}
          onKeyDown={({ key }) => step(key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0)}
        />
      </div>
      <TextField
        {...field('reason')}
        label={drawerPaperText.reason}
        size="touch"
        maxLength={300}
        dir="auto"
      />
      {needsWitness(draft.amount) && (
        <>
          <p className="text-ink-soft">{witnesses.length > 0 ? text.witness : text.noWitness}</p>
          {witnesses.length > 0 && (
            <ApprovalFields
              approvers={witnesses}
              value={witnessOf(draft.witness)}
              error={problems.witness}
              onValue={witness => set({ witness })}
            />
          )}
        </>
      )}
      <FormFoot
        failure={action.state.status === 'failed' ? failureSentence(action.state.failure) : undefined}
        onLeave={onLeave}
      >
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={action.busy}>
          {text.record}
        </Button>
      </FormFoot>
    </form>
  )
}

import { type FormEvent, useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { isOddFloat } from '#shared/drawers/plausible'
import { markOf, type Shift } from '#shared/drawers/shift'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { confirmIfNeeded } from '../../ui/confirm-prompt'
import { FormFoot } from '../../ui/form-foot'
import { MoneyField } from '../../ui/money-field'
import { counterText, formatMoney } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { drawerText as text } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'
import { useOwnKeys } from '../../ui/use-own-keys'

/** Compares the cash in a drawer with the expected amount, without ending the shift. */
export function SpotCountForm({ shift, onLeave }: { shift: Shift; onLeave(): void }) {
  const { currency } = shift
  const [tries] = useState(createTryIds)
  const { field, submit, action, made } = useForm({
    blank: () => ({ cash: '' }),
    problemsOf: ({ cash }) =>
      typedMinor(cash.trim(), currency) === undefined ? { cash: text.counting.noAmount } : {},
    send: ({ cash }) =>
      tries.send(terminal.drawers.spotCount, {
        shift: markOf(shift),
        cashMinor: typedMinor(cash.trim(), currency) ?? 0,
      }),
  })
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave })
  const askFirst = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const minor = typedMinor(field('cash').value.trim(), currency) ?? 0
    const question =
      isOddFloat(minor, undefined, currency) && text.opening.doubt(formatMoney(minor, currency))
    const { currentTarget } = event
    confirmIfNeeded(question, () => submit({ ...event, currentTarget, preventDefault() {} }))
  }
  const offMinor = made?.differenceMinor ?? 0
  const off = formatMoney(Math.abs(offMinor), currency)
  return (
    <form ref={root} onSubmit={askFirst} noValidate aria-label={text.acts.spot} className="grid gap-2">
      <h2 className="text-panel">{text.acts.spot}</h2>
      {made && (
        <Callout
          tone={offMinor === 0 ? 'ok' : 'warn'}
          title={offMinor === 0 ? text.verdict.right('') : text.verdict[offMinor < 0 ? 'short' : 'over'](off)}
        >
          {text.spot.counted(formatMoney(made.cashMinor, currency))}
        </Callout>
      )}
      <MoneyField
        {...field('cash')}
        label={text.spot.cash}
        hint={text.spot.hint}
        size="touch"
        currency={currency}
        autoFocus
      />
      <FormFoot
        failure={action.state.status === 'failed' ? failureSentence(action.state.failure) : undefined}
        onLeave={onLeave}
        isDone={made !== undefined}
      >
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={action.busy}>
          {text.counting.compare}
        </Button>
      </FormFoot>
    </form>
  )
}

import { useLayoutEffect, useRef, useState } from 'react'
import { joined } from '#shared/base/folded'
import { id } from '#shared/base/ids'
import { typedPrice } from '#shared/base/money'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { useTill } from '../../../sale/page-till'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { drawGiftCode } from '../../../ui/draw-code'
import { TextField } from '../../../ui/field'
import { FormFoot } from '../../../ui/form-foot'
import { MoneyField } from '../../../ui/money-field'
import { basketText, counterText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { closeTool } from '../basket/basket-tool'
import { KeepsTyped } from '../basket/keeps-typed'
import { useCounterForm } from '../use-counter-form'
import { addGoods } from './acts'

const text = basketText.goods

/**
 * Adds a gift card to the basket. The cashier enters the amount and any pre-printed code. If there is no code, the till
 * generates one.
 */
export function GiftSaleForm({ currency }: { currency: string }) {
  const [amount, setAmount] = useState('')
  const [typedCode, setCode] = useState('')
  const [checked, setChecked] = useState(false)
  const priceMinor = typedPrice(amount.trim(), currency)
  const printed = typedCode.replaceAll(/\s/g, '')
  const isCodeWrong = printed !== '' && !id.max(80).safeParse(printed).success

  const field = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => field.current?.focus(), [])

  const { state, busy, run } = useFormAction(async (sumMinor: number) => {
    const card = printed ? { code: await freeCode(printed), isPreprinted: true } : { code: drawGiftCode() }
    addGoods([{ kind: 'gift', priceMinor: sumMinor, currency, ...card }])
  })
  const submit = () => {
    setChecked(true)
    if (priceMinor && !isCodeWrong && !busy) void run(priceMinor)
  }
  const form = useCounterForm(submit, closeTool)
  return (
    <form {...form} aria-label={text.gift} className="grid gap-1.5 border-line border-t bg-sunken px-4 py-2">
      <div className="grid grid-cols-[--spacing(30)_minmax(0,1fr)] items-start gap-1.5">
        <MoneyField
          ref={field}
          label={text.gift}
          currency={currency}
          size="touch"
          value={amount}
          error={checked && !priceMinor ? text.noAmount : undefined}
          onValue={setAmount}
        />
        <TextField
          label={text.printedCode}
          hint={text.printedCodeHint}
          data-takes-scans="any-code"
          size="touch"
          autoComplete="off"
          spellCheck={false}
          value={typedCode}
          error={checked && isCodeWrong ? text.wrongCode : undefined}
          onValue={setCode}
        />
      </div>
      {amount + printed !== '' && !busy && <KeepsTyped form={form.ref} />}
      <FormFoot
        failure={state.status === 'failed' ? failureSentence(state.failure) : undefined}
        onLeave={closeTool}
      >
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
          {text.add}
        </Button>
      </FormFoot>
    </form>
  )
}

/**
 * Returns the canonical form of a pre-printed code. The sale validates it again.
 * @throws Refusal `CODE_TAKEN` if the code is already in the basket, or belongs to a card that is in use
 */
async function freeCode(code: string): Promise<string> {
  const known = await terminal.codes.gift({ code }).catch((failure: unknown) => {
    if (!isRefusal(failure, 'NOT_FOUND')) throw failure
  })
  const isInBasket = useTill.getState().goods.some(item => joined(item.code ?? '') === joined(code))
  if (isInBasket || (known && (known.state !== 'cancelled' || known.isBlocked)))
    throw new Refusal('CODE_TAKEN', { code })
  return known?.code ?? code
}

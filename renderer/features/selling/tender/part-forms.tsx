import { type FormEvent, useEffect, useRef, useState } from 'react'
import { whyOver } from '#shared/codes/gift-end'
import { isRefusal } from '#shared/contract/refusals'
import { useAbsentTills } from '../../../stores/use-absent-tills'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { venueNow } from '../../../ui/dates'
import { controlLook, TextField } from '../../../ui/field'
import { counterText, refusalText, tenderText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { Problem } from './panel'

const text = tenderText.split

/** Looks up a gift card. Shows any problem in place and keeps the typed code. */
export function GiftCode(props: {
  currency: string
  onFound(gift: { code: string; balanceMinor: number; currency: string }): void
  onTyping(): void
}) {
  const { currency, onFound, onTyping } = props
  const [code, setCode] = useState('')
  const [problem, setProblem] = useState<string>()
  const mayBeLost = useAbsentTills().length > 0
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => field.current?.focus(), [])
  const { state, busy, run } = useFormAction(async () => {
    const asked = code.trim()
    if (asked === '') return
    try {
      const gift = await terminal.codes.gift({ code: asked })
      const reason = whyOver(gift, venueNow())
      if (reason) setProblem(refusalText.GIFT_TOO_LOW({ ...gift, reason }).what)
      else if (gift.currency === currency) onFound(gift)
      else setProblem(text.otherCurrency(gift.currency))
    } catch (failure) {
      if (!isRefusal(failure, 'NOT_FOUND') && !isRefusal(failure, 'BAD_REQUEST')) throw failure
      const unknown = text.noSuchGift(asked.length > 40 ? `${asked.slice(0, 40)}…` : asked)
      setProblem(mayBeLost ? `${unknown} ${text.giftMayBeLost}` : unknown)
    }
    // Select the rejected code, so that the next one replaces it.
    field.current?.select()
  })
  const look = (event: FormEvent) => {
    event.preventDefault()
    void run()
  }
  return (
    <form onSubmit={look} className="grid gap-1.5">
      <label className="grid gap-1 text-label">
        {text.giftCode}
        <span className="flex gap-1.5">
          <input
            ref={field}
            value={code}
            data-takes-scans="known-code"
            data-scan-enters
            autoComplete="off"
            spellCheck={false}
            onChange={event => {
              setCode(event.target.value)
              setProblem(undefined)
              onTyping()
            }}
            className={`${controlLook} h-11`}
          />
          <Button type="submit" size="touch" keys={counterText.keys.enter} busy={busy}>
            {text.look}
          </Button>
        </span>
      </label>
      {problem || state.status === 'failed' ? (
        <Problem>
          {problem ?? (state.status === 'failed' ? failureSentence(state.failure).what : undefined)}
        </Problem>
      ) : (
        <p className="text-ink-faint text-meta">{text.giftHint}</p>
      )}
    </form>
  )
}

/** Asks for a bank transfer's optional reference, as it appears on the bank statement. */
export function TransferReference({ onGiven }: { onGiven(reference: string): void }) {
  const [reference, setReference] = useState('')
  const add = (event: FormEvent) => {
    event.preventDefault()
    onGiven(reference.trim())
  }
  return (
    <form onSubmit={add} className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-1.5">
      <TextField
        label={text.reference}
        size="touch"
        autoFocus
        autoComplete="off"
        maxLength={80}
        value={reference}
        onValue={setReference}
      />
      <Button type="submit" size="touch" keys={counterText.keys.enter}>
        {text.add}
      </Button>
    </form>
  )
}

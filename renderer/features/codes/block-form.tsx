import { useState } from 'react'
import type { GiftCard } from '#shared/codes/contract'
import { useIsEnabled } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { showDocument } from '../../ui/documents'
import { drawGiftCode } from '../../ui/draw-code'
import { FailureCallout } from '../../ui/failure-callout'
import { formatMoney } from '../../ui/text'
import { codesText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'
import { FormatVersionCallout } from '../settings/parts/format-version-callout'
import { CodeField } from './code-field'
import { codeProblems } from './gift-form'

const text = codesText.blocking

/** Blocks a gift card, moves its balance to a new code, and prints the new card. */
export function BlockForm(props: { gift: GiftCard; onDone(): unknown; onLeave(): void }) {
  const [gift, setGift] = useState(props.gift)
  const { code, isBlocked, replacedBy } = gift
  const isEnabled = useIsEnabled('entries')
  const [tries] = useState(createTryIds)
  const [newCode, setNewCode] = useState(drawGiftCode)
  const blocking = useAction(async (moveTo?: string) => {
    setGift(await tries.send(terminal.codes.blockGift, { code, moveTo }))
    await props.onDone()
  })
  const printing = useAction(async () => {
    const { base64 } = await terminal.paper.giftCard({ code: replacedBy ?? '' })
    if (base64) showDocument({ fileName: 'gift-card.pdf', base64 })
  })
  const block = (moveTo?: string) => confirmIfNeeded(!isBlocked && text.ask(code), () => blocking.run(moveTo))
  const { problems, submit } = useChecked(
    () => codeProblems(newCode),
    () => block(newCode.trim()),
  )
  return (
    <Card title={text.title(code)}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        {!isEnabled ? (
          <FormatVersionCallout why={text.needsFormatVersion} />
        ) : replacedBy ? (
          <>
            <Callout tone="ok" title={text.moved(replacedBy)} />
            <Button kind="primary" busy={printing.busy} onClick={() => void printing.run()}>
              {text.print}
            </Button>
          </>
        ) : (
          <>
            <p className="text-ink-soft">{isBlocked ? text.isBlocked : text.intro}</p>
            <CodeField
              value={newCode}
              error={problems.code}
              onValue={setNewCode}
              onAnother={() => setNewCode(drawGiftCode())}
            />
            <ConfirmPrompt answers={{ yes: text.yes, no: codesText.articles.leave }} />
            <Button type="submit" kind="primary" busy={blocking.busy}>
              {text.move(formatMoney(gift.balanceMinor, gift.currency))}
            </Button>
            {!isBlocked && <Button onClick={() => block()}>{text.onlyBlock}</Button>}
          </>
        )}
        <FailureCallout state={(replacedBy ? printing : blocking).state} />
        <Button kind="quiet" onClick={props.onLeave}>
          {text.close}
        </Button>
      </form>
    </Card>
  )
}

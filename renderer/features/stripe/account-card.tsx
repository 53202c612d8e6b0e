import { newId } from '#shared/base/ids'
import type { StripeSetup } from '#shared/stripe/contract'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { stripeText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = stripeText.account

/** The connected account, and the tills that have its key. */
export function AccountCard({ setup, onChanged }: { setup: StripeSetup; onChanged(): void }) {
  const { account, mode, keyAt, keptBy } = setup
  const disconnect = useAction(() => terminal.stripe.disconnect({ operationId: newId() }).then(onChanged))
  return (
    <Card title={text.title} aside={<Tag tone="ok">{mode === 'live' ? text.live : text.test}</Tag>}>
      <div className="grid gap-3 p-4">
        <p className="select-text">
          <bdi className="text-label">{account?.name}</bdi> · {account?.accountId}
        </p>
        <div className="grid gap-1">
          <h3 className="text-label">{keyAt.length > 0 ? text.tills : text.noTill}</h3>
          {keyAt.map(({ terminalId, name, isRunning }) => (
            <p key={terminalId} className="flex items-center gap-2">
              <bdi>{name}</bdi>
              <Tag tone={isRunning ? 'ok' : 'warn'}>{isRunning ? text.running : text.notRunning}</Tag>
            </p>
          ))}
        </div>
        <p className="text-ink-soft">{text.kept[keptBy ?? 'nowhere']}</p>
        <FailureCallout state={disconnect.state} />
        <ConfirmPrompt only={text.question} answers={{ yes: text.yes, no: text.no }} />
        <Button
          kind="danger"
          className="justify-self-end"
          busy={disconnect.busy}
          onClick={() => confirmIfNeeded(text.question, disconnect.run)}
        >
          {text.disconnect}
        </Button>
      </div>
    </Card>
  )
}

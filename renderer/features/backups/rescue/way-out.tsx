import { Button, type ButtonProps } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { useAction } from '../../../ui/use-action'

/** A recovery option that needs no input. */
export function WayOut({
  text,
  kind = 'plain',
  onGo,
}: Pick<ButtonProps, 'kind'> & {
  text: { title: string; about: string; go: string; busy?: string }
  onGo(): Promise<void>
}) {
  const { state, busy, run } = useAction(onGo)
  return (
    <Card title={text.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p className="text-ink-soft">{text.about}</p>
        <Button kind={kind} busy={busy} onClick={() => void run()}>
          {text.go}
        </Button>
        {busy && text.busy && <p role="status">{text.busy}</p>}
        <FailureCallout state={state} />
      </div>
    </Card>
  )
}

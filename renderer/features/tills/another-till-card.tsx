import { Card } from '../../ui/card'
import { CopyButton } from '../../ui/copy-button'
import { tillsText } from '../../ui/text/later'

const text = tillsText.anotherTill

/** Shows the command that starts another till on this computer. */
export function AnotherTillCard({ command }: { command: string }) {
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.intro}</p>
        <div className="flex items-start gap-2 rounded-control bg-sunken p-3">
          <code className="min-w-0 grow select-all wrap-anywhere font-mono text-meta">{command}</code>
          <CopyButton text={command} label={text.copy} done={text.copied} />
        </div>
        <p className="text-ink-soft">{text.folder}</p>
      </div>
    </Card>
  )
}

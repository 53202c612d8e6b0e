import { roleCommands } from '#shared/tills/role-commands'
import { Card } from '../../../ui/card'
import { CopyButton } from '../../../ui/copy-button'
import { accessText } from '../../../ui/text/later'

const text = accessText.role

/** The commands that grant a till the minimum permissions in a cluster with authentication enabled. */
export function RoleCard({ namespace, username }: { namespace: string; username: string }) {
  const commands = roleCommands(namespace || 'ticketcd/', username || 'till')
  return (
    <Card
      title={text.title}
      className="shrink-0"
      aside={<CopyButton text={commands} label={text.copy} done={text.copied} />}
    >
      <div className="grid gap-2 p-4 pt-3">
        <p className="text-ink-soft">{text.intro}</p>
        <pre className="whitespace-pre-wrap break-words rounded-control bg-sunken p-2.5 font-mono text-meta">
          {commands}
        </pre>
      </div>
    </Card>
  )
}

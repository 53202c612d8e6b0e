import type { NodeCopy } from '#shared/backups/rescue-contract'
import type { Message } from '#shared/base/message'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { terminal } from '../../../transport'
import { Brand } from '../../../ui/brand'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { worded } from '../../../ui/text'
import { rescueText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { BeginAnew } from './begin-anew'
import { NodesCard } from './nodes-card'
import { WayOut } from './way-out'

const look = () => terminal.rescue.nodes()
const startAgain = async () => void (await terminal.rescue.startAgain())
const rebuild = async () => void (await terminal.rescue.rebuild())

/** Shown when this till's own nodes fail to start. Lists the recovery options, safest first. */
export function RescueScreen({ why }: { why: Message }) {
  const { state, answer } = useRead(look)
  const nodes = answer?.nodes ?? []
  /** If all nodes are intact, their data is not the cause of the failure. */
  const isWhole = nodes.every(({ data }) => data === 'whole')
  const best = nodes.find(({ data }) => data !== 'none')
  return (
    <main className="grid h-full content-center-safe overflow-y-auto p-8">
      <div className="mx-auto grid w-full max-w-240 grid-cols-2 gap-4">
        <header className="col-span-2 mb-2">
          <Brand />
          <h1 className="mt-6 font-bold text-[28px] leading-9 tracking-[-0.02em]">{titleOf(nodes)}</h1>
          <p className="mt-1 text-ink-soft">{text.intro}</p>
        </header>
        <div className="grid content-start gap-4">
          <WayOut text={text.again} kind={isWhole ? 'primary' : 'plain'} onGo={startAgain} />
          {best && (
            <WayOut
              text={{
                ...text.rebuild,
                title: text.rebuild.title(best.name),
                about: text.rebuild.about(best.lacks),
              }}
              kind={isWhole ? 'plain' : 'primary'}
              onGo={rebuild}
            />
          )}
          <WayOut
            text={{ ...text.restore, title: text.restore.title(best ? 3 : 2) }}
            onGo={async () => setRestoreGuide({})}
          />
          <BeginAnew />
        </div>
        <div className="grid content-start gap-4">
          {answer ? <NodesCard nodes={nodes} /> : <FailureCallout state={state} />}
          <Card title={text.why}>
            <p className="max-h-24 overflow-y-auto break-words p-4 text-ink-soft">{worded(why)}</p>
          </Card>
        </div>
      </div>
    </main>
  )
}

function titleOf(nodes: readonly NodeCopy[]): string {
  if (nodes.length > 0 && nodes.every(({ data }) => data === 'none')) return text.gone
  return nodes.some(({ data }) => data !== 'whole') ? text.missing : text.title
}

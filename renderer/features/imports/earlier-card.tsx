import { useState } from 'react'
import type { ImportRecord } from '#shared/imports/contract'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { fullMoment } from '../../ui/dates'
import { unlessDoubtful } from '../../ui/doubt'
import { FailureCallout } from '../../ui/failure-callout'
import { importsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { Lines } from './trial-card'

const text = importsText.earlier
const namesShown = 200

export function EarlierCard({ imports, onChanged }: { imports: readonly ImportRecord[]; onChanged(): void }) {
  const timeZone = useTimeZone()
  const [taken, setTaken] = useState<{ undone: number; stay: string[] }>()
  const takeBack = useAction(async (importId: string) => {
    setTaken(undefined)
    setTaken(await terminal.imports.takeBack({ importId }).finally(onChanged))
  })
  return (
    <Card title={text.title} className="shrink-0">
      <div className="wrap-anywhere grid grid-cols-1 gap-2 p-4">
        <FailureCallout state={takeBack.state} />
        {taken && (
          <Callout tone={taken.stay.length > 0 ? 'warn' : 'ok'} title={text.takenBack(taken.undone)}>
            {taken.stay.length > 0 && (
              <Lines lines={[text.stay, ...taken.stay.slice(0, namesShown)]} of={taken.stay.length + 1} />
            )}
          </Callout>
        )}
        {imports.length === 0 && <p className="text-ink-soft">{text.none}</p>}
        <ul className="grid gap-2">
          {imports.map(({ importId, kind, fileName, at, made, changed, state }) => (
            <li key={importId} className="flex items-center justify-between gap-3">
              <p className="min-w-0">
                <span className="block text-label">{fileName}</span>
                <span className="text-ink-soft text-meta">
                  {[
                    kind !== 'other' && importsText.kinds[kind],
                    fullMoment(at, timeZone),
                    text.rows(made, changed),
                    text.states[state],
                  ]
                    .filter(Boolean)
                    .join(' · ')}
                </span>
              </p>
              {state !== 'taken-back' && (
                <Button
                  size="small"
                  busy={takeBack.busy}
                  onClick={() => unlessDoubtful(text.ask(fileName), () => takeBack.run(importId))}
                >
                  {text.takeBack}
                </Button>
              )}
            </li>
          ))}
        </ul>
      </div>
    </Card>
  )
}

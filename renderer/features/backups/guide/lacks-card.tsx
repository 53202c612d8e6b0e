import type { Lacked, RestorePreview } from '#shared/backups/restoring'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { Table } from '../../../ui/table'
import { count } from '../../../ui/text'
import { restoreText } from '../../../ui/text/later'

const text = restoreText.lacks

function outlookOf({ knownFrom, comesBack, lacks, hasMore }: RestorePreview): keyof typeof text.outlooks {
  if (knownFrom === 'nothing') return 'nothing'
  if (knownFrom === 'house' && lacks.length === 0) return 'complete'
  if (comesBack === 'sales') return 'sales'
  if (knownFrom === 'journal') return 'known'
  if (lacks.some(({ count, back }) => back < count)) return 'part'
  return hasMore ? 'clash' : 'all'
}

/** Shows what the backup is missing, how much of that will be recovered, and what the other tills can add. */
export function LacksCard(preview: RestorePreview) {
  const { lacks, tills, comesBack } = preview
  const outlook = outlookOf(preview)
  const title = outlook === 'all' && preview.aside?.length ? text.allButBaskets : text.outlooks[outlook].what
  const isWell = outlook === 'complete' || outlook === 'all' || outlook === 'known'
  const groups = [
    { isOn: true, words: text.on },
    { isOn: false, words: text.off },
    { isOn: undefined, words: text.elsewhere },
  ].flatMap(({ isOn, words }) => {
    const names = tills.filter(till => till.isOn === isOn).map(({ name }) => name)
    return names.length > 0 ? words(names) : []
  })
  function backOf({ kind, count, back }: Lacked) {
    if (back === count && preview.hasMore) return <span className="text-warn">{text.unlessClashing}</span>
    if (back === count) return <span className="text-ok">{text.all}</span>
    const mayGrow = tills.length > 0 && (comesBack === 'changes' || kind === 'orders' || kind === 'steps')
    return <span className="text-warn">{text.some(back, mayGrow)}</span>
  }
  return (
    <Card title={text.title} className="overflow-hidden">
      <div className="grid gap-2 p-4">
        <Callout tone={isWell ? 'ok' : 'warn'} title={title}>
          {text.outlooks[outlook].more} {!isWell && text.again}
        </Callout>
        {groups.length > 0 && (
          <p className="text-ink-soft">
            {groups.join(' ')} {tills.some(({ isOn }) => isOn === undefined) && `${text.replaced} `}
            {text.brings[comesBack]}
          </p>
        )}
      </div>
      {lacks.length > 0 && (
        <Table<Lacked>
          caption={text.since}
          rows={lacks}
          rowKey={({ kind }) => kind}
          columns={[
            { id: 'kind', title: text.since, cell: ({ kind }) => text.kinds[kind] },
            { id: 'count', title: text.count, align: 'end', cell: lacked => count(lacked.count) },
            { id: 'money', title: text.money, align: 'end', cell: ({ money }) => text.sums(money) },
            { id: 'back', title: text.back, cell: backOf },
          ]}
        />
      )}
    </Card>
  )
}

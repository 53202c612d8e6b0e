import { type ImportKind, kinds } from '#shared/imports/entries'
import { archiveOf } from '#shared/imports/file/everything'
import { csvOf } from '#shared/imports/file/write'
import type { VenueTerms } from '#shared/imports/venue-terms'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { saveFile } from '../../ui/documents'
import { FailureCallout } from '../../ui/failure-callout'
import { namePartOf } from '../../ui/name-part'
import { exportText, importsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = importsText.out
const { fileNames } = exportText
const all = (kind: ImportKind) => terminal.imports.all({ kind })

export function ExportCard({ venue }: { venue: VenueTerms }) {
  const save = useAction(async (kind?: ImportKind) => {
    if (kind) saveFile(csvOf(await all(kind), venue), `${namePartOf(fileNames.lists[kind]).join('')}.csv`)
    else
      saveFile(
        new Uint8Array(archiveOf(await Promise.all(kinds.map(all)), venue)),
        `${fileNames.allLists}.zip`,
      )
  })
  return (
    <Card title={text.title} className="shrink-0">
      <div className="grid gap-2 p-4">
        <p className="text-ink-soft">{text.about}</p>
        <div className="flex flex-wrap gap-2">
          {[...kinds, undefined].map(kind => (
            <Button key={kind ?? ''} busy={save.busy} onClick={() => void save.run(kind)}>
              {kind ? importsText.kinds[kind] : text.everything}
            </Button>
          ))}
        </div>
        <FailureCallout state={save.state} />
      </div>
    </Card>
  )
}

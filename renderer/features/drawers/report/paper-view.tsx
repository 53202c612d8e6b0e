import type { DrawerDocument } from '#shared/drawers/paper/index'
import { drawerPaperText } from '../../../ui/text/later'
import { Figures } from './figures'

/** Displays an X or Z report with the same lines as the printed version. */
export function PaperView({ paper }: { paper: DrawerDocument }) {
  const { title, number, remarks, summary, signers, facts, sections } = paper
  return (
    <>
      {remarks.length > 0 && <p className="text-ink-soft">{remarks.join(' ')}</p>}
      {summary && (
        <div className="grid grid-cols-2 gap-3">
          <Figures title={drawerPaperText.summary} lines={summary} />
          <ul className="grid content-evenly px-4 pt-6 text-ink-faint text-meta">
            {signers.map(signer => (
              <li key={signer} className="border-line-strong border-t pt-1">
                {signer}
              </li>
            ))}
          </ul>
        </div>
      )}
      <div className="columns-2 gap-3 *:mb-3">
        {[{ title: `${title} · ${number}`, lines: facts }, ...sections].map(section => (
          <Figures key={section.title} {...section} />
        ))}
      </div>
    </>
  )
}

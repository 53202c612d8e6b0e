import type { DrawerDocument } from '#shared/drawers/paper/index'
import { Figures } from './figures'

/** Displays an X or Z report with the same lines as the printed version. */
export function PaperView({ paper: { title, number, remarks, facts, sections } }: { paper: DrawerDocument }) {
  return (
    <>
      {remarks.length > 0 && <p className="text-ink-soft">{remarks.join(' ')}</p>}
      <div className="columns-2 gap-3 *:mb-3">
        {[{ title: `${title} · ${number}`, lines: facts }, ...sections].map(section => (
          <Figures key={section.title} {...section} />
        ))}
      </div>
    </>
  )
}

import type { DrawerDocument } from '#shared/drawers/paper/index'
import { Figures } from './figures'

/** An X or a Z report, with the lines that its paper has. */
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

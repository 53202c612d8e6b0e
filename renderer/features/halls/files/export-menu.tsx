import { Menu } from '@base-ui/react/menu'
import { Braces, Download, type LucideIcon, Table2 } from 'lucide-react'
import { useState } from 'react'
import { csvOf } from '#shared/halls/files/own/write-csv'
import { pretixJsonOf } from '#shared/halls/files/pretix/write-pretix'
import type { HallPlan } from '#shared/halls/plan'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { MenuPanel, menuItemLook } from '../../../ui/menu'
import { planFilesText as text } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { savePlanFile, useBooksWords } from './save'

/** Saves a plan as a file. `name` identifies the hall and the layout. */
export function ExportMenu({ plan, name }: { plan: HallPlan; name: string }) {
  const [isOpen, setOpen] = useState(false)
  const booksWords = useBooksWords()
  const saveCsv = async () => savePlanFile(name, 'csv', csvOf(plan, (await booksWords()).format.decimalMark))
  usePageKeys({ 'Alt+X': () => setOpen(true) })
  return (
    <Menu.Root open={isOpen} onOpenChange={setOpen}>
      <Menu.Trigger
        render={
          <Button icon={<Download size={16} aria-hidden className="narrow:hidden" />} keys="Alt+X">
            {text.export}
          </Button>
        }
      />
      <MenuPanel>
        <Item icon={Table2} {...text.asCsv} onPick={saveCsv} />
        <Item
          icon={Braces}
          {...text.asPretix}
          onPick={() => savePlanFile(name, 'json', pretixJsonOf(plan, name))}
        />
      </MenuPanel>
    </Menu.Root>
  )
}

function Item({
  icon: Icon,
  name,
  how,
  onPick,
}: {
  icon: LucideIcon
  name: string
  how: string
  onPick(): unknown
}) {
  return (
    <Menu.Item className={classes(menuItemLook, 'min-h-12')} onClick={() => void onPick()}>
      <Icon size={16} aria-hidden className="absolute left-2 text-ink-soft" />
      <span>
        {name}
        <span className="block text-ink-soft text-meta">{how}</span>
      </span>
    </Menu.Item>
  )
}

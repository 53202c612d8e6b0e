import { Button } from '../../../../ui/button'
import { Kbd } from '../../../../ui/kbd'
import { editorText as text } from '../../../../ui/text/later'
import { commands } from '../commands'
import type { Editor, Tab } from '../use-editor'
import { ArrangeTab } from './arrange-tab'
import { keyCap, pressing } from './controls'
import { Heading, titleOf } from './heading'
import { LabelsTab } from './labels-tab'
import { SectionTab } from './section-tab'
import { SellTab } from './sell-tab'

const tabs = { sell: SellTab, arrange: ArrangeTab, labels: LabelsTab, section: SectionTab }

/** The actions for the selected seats. Their shortcuts work whichever tab is open. */
export function SeatsPanel({ editor }: { editor: Editor }) {
  const Open = tabs[editor.tab]
  return (
    <>
      <Heading title={titleOf(editor.seats)}>
        <div className="-mx-1 -mb-2 flex flex-wrap">
          {(['selectRows', 'selectSections', 'selectAll'] as const).map(name => (
            <Button
              key={name}
              kind="quiet"
              size="tight"
              keys={keyCap(commands[name].key)}
              onClick={pressing(editor, commands[name])}
            >
              {text.selected[name]}
            </Button>
          ))}
        </div>
      </Heading>
      <div role="tablist" className="flex shrink-0 border-line border-b px-1.5">
        {(Object.keys(tabs) as Tab[]).map(tab => (
          <button
            key={tab}
            type="button"
            role="tab"
            aria-selected={tab === editor.tab}
            onClick={() => editor.setTab(tab)}
            className="-mb-px flex h-9 grow items-center justify-center gap-1 border-transparent border-b-2 font-[550] text-ink-soft text-meta -outline-offset-2 hover:text-ink aria-selected:border-accent-fill aria-selected:text-ink"
          >
            {text.tabs[tab]}
            <Kbd>{commands[tab].key}</Kbd>
          </button>
        ))}
      </div>
      <div role="tabpanel" aria-label={text.tabs[editor.tab]} className="min-h-0 grow overflow-y-auto">
        <Open editor={editor} />
      </div>
    </>
  )
}

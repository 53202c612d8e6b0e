import { createContext, type ReactNode, use, useMemo, useState } from 'react'
import { Button } from '../../../ui/button'
import { listOf } from '../../../ui/text'
import { settingsText as text } from '../../../ui/text/later'
import { SaveBar } from './save-bar'

interface ChangedCard {
  title: string
  isBusy: boolean
  form: HTMLFormElement
}

interface CardsPage {
  /** @returns a function to call when the card is no longer dirty */
  changed(card: ChangedCard): () => void
  saved(says: string): void
  saveAll(): void
  isSaved: boolean
}

const Cards = createContext<CardsPage | undefined>(undefined)

export function useCardsPage(): CardsPage {
  const page = use(Cards)
  if (!page) throw new Error('A card of the settings must stand inside SavedTogether')
  return page
}

/** Gives a page's cards a single save button. An invalid or rejected card keeps its changes and stays listed in the bar. */
export function SavedTogether({ children }: { children: ReactNode }) {
  const [cards, setCards] = useState<readonly ChangedCard[]>([])
  const [outcome, setOutcome] = useState('')
  const page = useMemo(
    () => ({
      changed(card: ChangedCard) {
        setCards(others => [...others, card])
        return () => setCards(all => all.filter(other => other !== card))
      },
      saved: setOutcome,
    }),
    [],
  )
  const unsaved = cards.length > 0 && (
    <strong className="text-warn">{text.notInForce(listOf(cards.map(({ title }) => title)))}</strong>
  )
  const saveAll = () => {
    for (const { form, isBusy } of cards) if (!isBusy) form.requestSubmit()
  }
  return (
    <div className="grid min-h-0 min-w-0 grid-cols-1 grid-rows-[minmax(0,1fr)_auto]">
      <Cards value={{ ...page, saveAll, isSaved: !unsaved }}>{children}</Cards>
      <SaveBar label={text.changes} says={unsaved || outcome} state={{ status: 'idle' }}>
        <Button
          kind="primary"
          disabled={!unsaved}
          busy={cards.some(({ isBusy }) => isBusy)}
          onClick={saveAll}
        >
          {text.save}
        </Button>
      </SaveBar>
    </div>
  )
}

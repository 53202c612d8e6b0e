import { Combobox } from '@base-ui/react/combobox'
import { ChevronDown, X } from 'lucide-react'
import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { answersTo } from '#shared/base/folded'
import { classes } from '../../../ui/classes'
import { controlLook } from '../../../ui/field'
import { floatingLook } from '../../../ui/floating-look'
import { reportsText } from '../../../ui/text/later'
import { useChoices } from './use-choices'

/** The maximum number of choices listed. The rest can be found by typing. */
const mostListed = 60
const text = reportsText.filter

interface FilterOption {
  id: string
  /** The text shown in the field once this choice is selected. */
  label: string
  /** The text shown on the left and right in the list. */
  name: string
  when?: string
}

interface ChoiceFieldProps {
  label: string
  /** The text shown while nothing is chosen. */
  none: string
  choices: readonly FilterOption[]
  id: string | undefined
  onId(id: string | undefined): void
  isShort?: boolean
}

/** A searchable picker for a long list. */
export function ChoiceField({ label, none, choices, id, onId, isShort }: ChoiceFieldProps) {
  const chosen = choices.find(choice => choice.id === id) ?? null
  // Keep the typed text even if the choices or the page's selection arrive while the user is typing.
  const [typed, setTyped] = useState<string>()
  const input = useRef<HTMLInputElement>(null)
  // Select the displayed name so that the next keystroke replaces it.
  useLayoutEffect(() => {
    if (chosen?.label && typed === undefined && document.activeElement === input.current)
      input.current?.select()
  }, [chosen?.label, typed])
  return (
    <Combobox.Root
      items={choices}
      value={chosen}
      onValueChange={choice => onId(choice?.id)}
      inputValue={typed ?? chosen?.label ?? ''}
      onInputValueChange={(value, { reason }) => {
        if (reason === 'input-change') setTyped(value)
        if (reason === 'clear-press') setTyped(undefined)
      }}
      onOpenChange={isOpen => isOpen || setTyped(undefined)}
      itemToStringLabel={choice => choice.label}
      isItemEqualToValue={(one, other) => one.id === other.id}
      filter={(choice: { label: string }, query) => answersTo(typed ?? query, choice.label)}
      limit={mostListed}
      autoHighlight
    >
      <div title={chosen?.label} className={classes('relative narrow:w-48', isShort ? 'w-52' : 'w-72')}>
        <Combobox.Input
          ref={input}
          aria-label={label}
          onFocus={({ target }) => target.select()}
          onBlur={() => setTyped(undefined)}
          placeholder={none}
          className={classes(controlLook, 'h-8 truncate pr-8 placeholder:text-ink!')}
        />
        {chosen ? (
          <Combobox.Clear aria-label={text.clear(label)} className={buttonLook}>
            <X size={14} aria-hidden />
          </Combobox.Clear>
        ) : (
          <Combobox.Trigger aria-label={text.list(label)} className={buttonLook}>
            <ChevronDown size={14} aria-hidden />
          </Combobox.Trigger>
        )}
      </div>
      <Combobox.Portal>
        <Combobox.Positioner align="start" sideOffset={4} className="z-20">
          <Combobox.Popup
            className={classes(floatingLook, 'max-h-80 overflow-y-auto p-1', isShort ? 'w-52' : 'w-112')}
          >
            <Combobox.Empty className="px-2 py-1.5 text-ink-soft empty:hidden">{text.noMatch}</Combobox.Empty>
            <Combobox.List>
              {(choice: FilterOption) => (
                <Combobox.Item
                  key={choice.id}
                  value={choice}
                  className="flex h-8 cursor-default items-center justify-between gap-3 rounded-control px-2 data-[highlighted]:bg-hover"
                >
                  <span dir="auto" className="truncate">
                    {choice.name}
                  </span>
                  <span className="figures shrink-0 text-ink-faint text-meta">{choice.when}</span>
                </Combobox.Item>
              )}
            </Combobox.List>
            {choices.length > mostListed && (
              <p className="px-2 py-1.5 text-ink-faint text-meta">{text.typeForMore}</p>
            )}
          </Combobox.Popup>
        </Combobox.Positioner>
      </Combobox.Portal>
    </Combobox.Root>
  )
}

const buttonLook =
  'absolute inset-y-0 right-0 grid w-8 place-items-center rounded-control text-ink-faint outline-offset-0 hover:text-ink'

/** Chooses one of the venue's productions. */
export function ProductionField(props: {
  label: string
  /** The text shown while no production is selected. */
  none: string
  /** Limits the list to these productions. */
  among?: readonly { productionId: string }[]
  productionId: string | undefined
  onProduction(productionId: string | undefined): void
}) {
  const { among, productionId, onProduction, ...field } = props
  const { productions } = useChoices()
  const choices = useMemo(() => {
    const offered = new Set((among ?? productions).map(({ productionId }) => productionId))
    return productions
      .map(({ productionId: id, name, when, label }) => ({ id, name, when, label }))
      .filter(({ id }) => offered.has(id))
  }, [productions, among])
  return <ChoiceField {...field} choices={choices} id={productionId} onId={onProduction} />
}

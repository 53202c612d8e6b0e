import { Menu } from '@base-ui/react/menu'
import { ChevronDown, Lock } from 'lucide-react'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { Kbd } from '../../../ui/kbd'
import { MenuPanel } from '../../../ui/menu'
import { ordersText } from '../../../ui/text/later'
import { type ActName, leadingActs, type OrderAction, type WhyNot } from '../rules/acts'

interface ActListProps {
  acts: readonly OrderAction[]
  nameOf(act: OrderAction): string
  disabled: boolean
  onChoose(name: ActName): void
}

const row = 'flex w-full items-center gap-3 rounded-control px-3 py-1 text-left'

/** A button for each action that the order's state calls for, and a menu with the rest. */
export function ActList({ acts, nameOf, disabled, onChoose }: ActListProps) {
  const leading = leadingActs(acts)
  const rest = acts.filter(act => !leading.includes(act))
  return (
    <div className="grid gap-1">
      {leading.map((act, n) => (
        <button
          key={act.name}
          type="button"
          disabled={disabled}
          aria-keyshortcuts={act.key}
          onClick={() => onChoose(act.name)}
          className={classes(
            row,
            'min-h-11 border transition-colors disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken',
            n === 0 && !['exchange', 'give-up'].includes(act.name)
              ? 'border-accent-line bg-accent-soft enabled:hover:border-accent-fill'
              : 'border-line-strong bg-surface enabled:hover:bg-hover',
          )}
        >
          <ActLabel act={act} name={nameOf(act)} />
        </button>
      ))}
      {rest.length > 0 && (
        <Menu.Root>
          <Menu.Trigger
            disabled={disabled}
            render={
              <Button kind="quiet">
                {ordersText.moreActs}
                <ChevronDown size={14} aria-hidden />
              </Button>
            }
          />
          <MenuPanel>
            <div className="max-h-[calc(var(--available-height)-1rem)] w-88 overflow-y-auto narrow:w-79">
              {rest.map(act => (
                <Menu.Item
                  key={act.name}
                  disabled={act.whyNot !== undefined}
                  aria-keyshortcuts={act.key}
                  onClick={() => onChoose(act.name)}
                  className={classes(row, 'cursor-default outline-none data-[highlighted]:bg-hover')}
                >
                  <ActLabel act={act} name={nameOf(act)} />
                </Menu.Item>
              ))}
            </div>
          </MenuPanel>
        </Menu.Root>
      )}
    </div>
  )
}

function ActLabel({ act: { name: act, key, whyNot }, name }: { act: OrderAction; name: string }) {
  return (
    <>
      {whyNot && <Lock size={14} aria-hidden className="shrink-0 text-ink-off" />}
      <span className="min-w-0 grow">
        <span className={classes('block text-label', whyNot && 'text-ink-soft')}>{name}</span>
        <span className={classes('block text-meta', whyNot ? 'text-ink-soft' : 'text-ink-faint')}>
          {whyNot ? whyNotText(whyNot) : ordersText.actHints[act]}
        </span>
      </span>
      <Kbd>{key}</Kbd>
    </>
  )
}

export function whyNotText(whyNot: WhyNot): string {
  const { whyNot: text } = ordersText
  return whyNot.why === 'too-late' ? text['too-late'](duration(whyNot.limitMs)) : text[whyNot.why]
}

const minuteMs = 60_000

function duration(ms: number): string {
  const minutes = Math.round(ms / minuteMs)
  return minutes < 120 ? ordersText.minutes(minutes) : ordersText.hours(Math.round(minutes / 60))
}

import { Plus, Trash2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { PlanVersionId } from '#shared/events/event'
import type { EventChoices } from '#shared/events/make-events'
import { Button, IconButton } from '../../ui/button'
import { Card } from '../../ui/card'
import { Chip } from '../../ui/chip'
import { TextField } from '../../ui/field'
import { NumberField } from '../../ui/number-field'
import { eventsText } from '../../ui/text/later'
import { type AreaDraft, blankArea } from './draft'
import { planIn } from './on-plan'
import { PlanSummary } from './plan-summary'
import type { EventProblems } from './problems'

const text = eventsText.areas

export interface AreaFieldsProps {
  areas: AreaDraft[]
  plan: PlanVersionId | undefined
  /** Shown under the name of the plan. */
  aboutPlan: ReactNode
  choices: EventChoices
  problems: EventProblems
  /** The number of claimed places in each area. An area with claims cannot be removed. */
  claimed: ReadonlyMap<string, number>
  onAreas(areas: AreaDraft[]): void
}

/** The event's places: its seating plan or open sections, and its standing areas. */
export function AreaFields(props: AreaFieldsProps) {
  const { areas, aboutPlan, choices, problems, claimed, onAreas } = props
  const plan = planIn(choices, props.plan)
  const isOfPlan = (areaId: string) => plan?.standing.some(area => area.areaId === areaId)
  const hasSeats = choices.plans.length > 0 || choices.sections.length > 0
  const set = (areaId: string, part: Partial<AreaDraft>) =>
    onAreas(areas.map(area => (area.areaId === areaId ? { ...area, ...part } : area)))
  const without = (areaId: string) => onAreas(areas.filter(area => area.areaId !== areaId))
  const sections = choices.sections.filter(section =>
    areas.every(area => area.kind === 'seated' || area.areaId !== section.sectionId),
  )
  const toggle = (sectionId: string, name: string) => {
    if (areas.some(area => area.areaId === sectionId)) return without(sectionId)
    onAreas([...areas, { areaId: sectionId, kind: 'seated', name, capacity: '' }])
  }
  return (
    <Card title={text.title} aside={<p className="text-ink-faint text-meta">{text.intro}</p>}>
      <div className="grid gap-3 p-4">
        {plan && <PlanSummary plan={plan} />}
        {aboutPlan}
        {areas.map((area, n) =>
          area.kind === 'seated' ? null : (
            <div
              key={area.areaId}
              className="grid grid-cols-[minmax(0,1fr)_--spacing(30)_--spacing(8)] items-start gap-2"
            >
              <TextField
                label={text.nth(n + 1)}
                name={`area.${n}.name`}
                value={area.name}
                onValue={name => set(area.areaId, { name })}
                error={problems[`area.${n}.name`]}
                autoComplete="off"
                dir="auto"
              />
              <NumberField
                label={text.capacityNth(n + 1)}
                name={`area.${n}.capacity`}
                value={area.capacity}
                onValue={capacity => set(area.areaId, { capacity })}
                error={problems[`area.${n}.capacity`]}
                hint={claimedHint(claimed.get(area.areaId))}
              />
              <IconButton
                label={text.remove(area.name)}
                disabled={isOfPlan(area.areaId) || (claimed.get(area.areaId) ?? 0) > 0}
                onClick={() => without(area.areaId)}
                className="mt-5.5"
              >
                <Trash2 size={16} aria-hidden />
              </IconButton>
            </div>
          ),
        )}
        {!props.plan && sections.length > 0 && (
          <fieldset className="grid gap-1.5">
            <legend className="mb-1.5 text-label">{text.sections}</legend>
            <div className="flex flex-wrap gap-1.5">
              {sections.map(({ sectionId, name, seats }) => (
                <Chip
                  key={sectionId}
                  pressed={areas.some(area => area.areaId === sectionId)}
                  disabled={(claimed.get(sectionId) ?? 0) > 0}
                  onClick={() => toggle(sectionId, name)}
                >
                  {text.section(name, seats)}
                </Chip>
              ))}
            </div>
          </fieldset>
        )}
        {problems.areas && (
          <p role="alert" className="text-danger text-meta">
            {problems.areas}
          </p>
        )}
        <div className="flex items-center justify-between gap-3">
          <Button
            size="small"
            icon={<Plus size={14} aria-hidden />}
            onClick={() => onAreas([...areas, blankArea(areas)])}
          >
            {text.add}
          </Button>
          {!hasSeats && (
            <Link href="/manage/halls" className="text-accent text-meta underline">
              {text.noHall}
            </Link>
          )}
        </div>
      </div>
    </Card>
  )
}

const claimedHint = (claimed = 0) => (claimed > 0 ? text.claimed(claimed) : undefined)

import { type ReactNode, useState } from 'react'
import type { ReportName } from '#shared/reports/reports'
import { reportsText, runsText } from '../../../ui/text/later'
import type { ExportMenuProps } from '../export/export-menu'
import { ProductionField } from '../filter/choice-field'
import { CurrencyField } from '../filter/currency-field'
import { NothingToShow } from '../nothing-to-show'
import { TableFrame } from '../report-frame'
import type { ReportRow } from '../rules/table'
import { useAsked } from '../use-asked'
import type { useReports } from '../use-reports'
import type { ChosenRun } from './use-run'

interface RunFrameProps extends Pick<ExportMenuProps, 'chart' | 'legend'> {
  chosen: ChosenRun
  read: ReturnType<typeof useReports>
  name: ReportName
  hrefOf(row: ReportRow): string | undefined
  /** Additional filter fields. */
  fields?: ReactNode
  children: ReactNode
}

/** A view of one production's whole run, with the field that chooses the production. */
export function RunFrame({ chosen, read, fields, ...frame }: RunFrameProps) {
  const { run, runs, listed, told } = chosen
  const reading = run ? read : listed
  const [asked, ask] = useAsked()
  // The field can be cleared for typing, but the page always shows a production.
  const [isCleared, setCleared] = useState(false)
  const when = run ? chosen.labelOf(run) : ''
  const none = run ? runsText.nothingSold : runs.length > 0 ? runsText.unknown : runsText.none
  const ownRuns = runs.filter(({ productionId }) => productionId === run?.productionId)
  return (
    <TableFrame
      {...frame}
      {...{ reading, told, when }}
      page={reading.pages?.[0]}
      event={when}
      days={undefined}
      empty={<NothingToShow isOfChoice={!run} {...{ asked, none }} period="everything" isOfNow />}
      filter={
        <fieldset aria-label={reportsText.filter.label} className="flex flex-wrap items-center gap-2">
          <ProductionField
            label={reportsText.filter.production}
            none={when}
            productionId={isCleared ? undefined : run?.productionId}
            onProduction={productionId => {
              setCleared(productionId === undefined)
              if (productionId) ask({ ...(asked.period && { period: asked.period }), productionId })
            }}
          />
          <CurrencyField currency={told.currency} currencies={ownRuns.map(({ currency }) => currency)} />
          {fields}
        </fieldset>
      }
    />
  )
}

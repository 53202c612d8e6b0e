import type { ReportName } from '#shared/reports/reports'

export interface Figure {
  report: ReportName
  row: string
  column: string
  amount: number
}

interface ReportFigures {
  rows: Map<string, Figure[]>
  columns: Set<string>
  /** The row that was last added to. The tickets of an order mostly share their rows. */
  last: Figure[] | undefined
}

/** Totals by report, row and column. A large venue adds to them millions of times, so no lookup builds a string. */
export class FigureTable {
  /** In the order in which they were first added to. */
  readonly all: Figure[] = []
  readonly #reports = new Map<ReportName, ReportFigures>()

  add(report: ReportName, row: string, amounts: Record<string, number>): void {
    let own = this.#reports.get(report)
    if (!own) {
      own = { rows: new Map(), columns: new Set(), last: undefined }
      this.#reports.set(report, own)
    }
    let figures = own.last?.[0]?.row === row ? own.last : own.rows.get(row)
    if (!figures) {
      figures = []
      own.rows.set(row, figures)
    }
    own.last = figures
    for (const column in amounts) {
      let figure = inColumn(figures, column)
      if (!figure) {
        figure = { report, row, column, amount: 0 }
        figures.push(figure)
        own.columns.add(column)
        this.all.push(figure)
      }
      figure.amount += amounts[column] as number
    }
  }

  get(report: ReportName, row: string, column: string): number | undefined {
    return inColumn(this.#reports.get(report)?.rows.get(row) ?? [], column)?.amount
  }

  hasColumn(report: ReportName, column: string): boolean {
    return this.#reports.get(report)?.columns.has(column) ?? false
  }
}

function inColumn(figures: readonly Figure[], column: string): Figure | undefined {
  for (const figure of figures) if (figure.column === column) return figure
  return undefined
}

/** The figures that the reports must show for all time, and for each of some business days. */
export interface ExpectedTables {
  allTime: FigureTable
  days: ReadonlyMap<string, FigureTable>
}

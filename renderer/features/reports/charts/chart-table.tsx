import { reportsText } from '../../../ui/text/later'
import type { Points } from './chart-data'
import { notesOf, pointText } from './tip'

/** A chart's points for screen readers, with everything that its tooltips say. */
export function ChartTable({ data }: { data: Points }) {
  return (
    <div className="sr-only select-none print:hidden">
      <table aria-label={reportsText.chart.table(data.figure ?? '')}>
        <tbody>
          {[...data.points.entries()].map(([n, point]) => (
            <tr key={n}>
              <th scope="row">{point.label}</th>
              <td>{[pointText(data, point), ...notesOf(data, point)].join(', ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

import { useState } from 'react'
import type { NodeCopy } from '#shared/backups/rescue-contract'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { rescueText } from '../../../ui/text/later'

const text = rescueText.nodes

/** The data on each node's disk, so that the user can see what each recovery option would lose. */
export function NodesCard({ nodes }: { nodes: readonly NodeCopy[] }) {
  const timeZone = useTimeZone()
  const [opened] = useState(venueNow)
  return (
    <Card title={text.title}>
      <table className="w-full">
        <thead className="sr-only">
          <tr>
            <th>{text.node}</th>
            <th>{text.has}</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ name, data, writtenAt, lacks }) => (
            <tr key={name} className="border-line border-b last:border-b-0">
              <th scope="row" className="px-4 py-2 text-left align-baseline font-semibold">
                {name}
              </th>
              <td className="py-2 pr-4 align-baseline">
                <span className={data === 'whole' && !lacks ? undefined : 'text-danger'}>
                  {data === 'whole' ? text.sales(lacks) : text.data[data]}
                </span>
                {writtenAt !== undefined && (
                  <span className="block text-ink-soft text-meta">
                    {text.written(dayAndTime(writtenAt, opened, timeZone))}
                  </span>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  )
}

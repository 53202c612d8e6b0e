import { useState } from 'react'
import { lettered, numbered } from '#shared/halls/edits/labels'
import { marked } from '#shared/halls/edits/marks'
import type { Numbering } from '#shared/halls/numbering'
import { labelLength } from '#shared/halls/plan'
import { Button } from '../../../../ui/button'
import { CheckBox } from '../../../../ui/check-box'
import { Select } from '../../../../ui/select'
import { editorText } from '../../../../ui/text/later'
import { letteringOf } from '../tools/tools'
import type { Editor } from '../use-editor'
import { EditField, FigureField, Group } from './controls'

const text = editorText.labels

const needed = (typed: string) => (typed === '' ? editorText.notices.noLabel : undefined)

/** The labels of the selected seats and their rows. Changes apply immediately. */
export function LabelsTab({ editor }: { editor: Editor }) {
  const { plan, selection, seats, options, edit, setOptions } = editor
  const [isFromBack, setFromBack] = useState(false)
  const [first, last] = [seats[0], seats.at(-1)]
  if (!first || !last) return null
  const isOneRow = first.row === last.row
  const firstLabel = (isFromBack ? last : first).row.label
  const number = (numbering: Numbering) => {
    setOptions({ numbering })
    edit(numbered(plan, selection, numbering))
  }
  const letter = (from: string, changed: { skipsIAndO?: boolean; isFromBack?: boolean } = {}) =>
    edit(
      lettered(plan, selection, from, { isFromBack, ...changed, ...letteringOf({ ...options, ...changed }) }),
    )
  return (
    <>
      <Group>
        {seats.length === 1 ? (
          <EditField
            editor={editor}
            name="label"
            label={text.seat}
            maxLength={labelLength}
            value={first.seat.label}
            problemOf={needed}
            onDone={label => edit(marked(plan, selection, { label }))}
          />
        ) : (
          <>
            <NumberingFields editor={editor} onNumbering={number} />
            <Button size="small" onClick={() => number(options.numbering)}>
              {text.number}
            </Button>
          </>
        )}
      </Group>
      <Group>
        <EditField
          editor={editor}
          label={isOneRow ? text.row : text.firstRow}
          maxLength={labelLength}
          value={firstLabel}
          problemOf={needed}
          onDone={letter}
        />
        {!isOneRow && (
          <div>
            <CheckBox
              label={text.skipsIAndO}
              checked={options.skipsIAndO}
              onChecked={skipsIAndO => {
                setOptions({ skipsIAndO })
                letter(firstLabel, { skipsIAndO })
              }}
            />
            <CheckBox
              label={text.fromBack}
              checked={isFromBack}
              onChecked={checked => {
                setFromBack(checked)
                letter(firstLabel, { isFromBack: checked })
              }}
            />
          </div>
        )}
      </Group>
    </>
  )
}

const schemes = Object.keys(text.schemes) as Numbering['scheme'][]

export function NumberingFields({
  editor,
  onNumbering,
}: {
  editor: Editor
  onNumbering(numbering: Numbering): void
}) {
  const { numbering } = editor.options
  const isFromMiddle = numbering.scheme === 'odd-left' || numbering.scheme === 'odd-right'
  return (
    <>
      <div className="grid grid-cols-[1fr_--spacing(14)] gap-2">
        <Select
          name="label"
          label={text.numbers}
          value={numbering.scheme}
          options={schemes.map(value => ({ value, label: text.schemes[value] }))}
          onValue={scheme => onNumbering({ ...numbering, scheme })}
        />
        <FigureField
          editor={editor}
          label={text.first}
          least={0}
          most={99_999}
          value={numbering.first ?? 1}
          onDone={first => onNumbering({ ...numbering, first })}
        />
      </div>
      {!isFromMiddle && (
        <CheckBox
          label={text.fromRight}
          checked={numbering.isFromRight ?? false}
          onChecked={isFromRight => onNumbering({ ...numbering, isFromRight })}
        />
      )}
    </>
  )
}

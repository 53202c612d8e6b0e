import { useId } from 'react'
import { TextField, type TextFieldProps } from './field'

/** A text field that suggests earlier values but accepts any text. */
export function SuggestField({ offers, ...field }: TextFieldProps & { offers: readonly string[] }) {
  const listId = useId()
  return (
    <>
      <TextField {...field} list={listId} />
      <datalist id={listId}>
        {offers.map(offer => (
          <option key={offer} value={offer} />
        ))}
      </datalist>
    </>
  )
}

import { phoneNumber } from '#shared/customers/phone-number'
import { TextField } from '../../../../ui/field'
import { buyerText } from '../../../../ui/text'

export const isPhoneOrEmpty = (typed: string) => typed.trim() === '' || phoneNumber.safeParse(typed).success

/** An optional telephone number field. `checked` is true once the user has tried to submit the form. */
export function PhoneField({
  checked,
  ...field
}: {
  value: string
  onValue(value: string): void
  checked: boolean
}) {
  const error = checked && !isPhoneOrEmpty(field.value) ? buyerText.badPhone : undefined
  return (
    <TextField
      {...field}
      label={buyerText.phone}
      placeholder={buyerText.optional}
      type="tel"
      size="touch"
      autoComplete="off"
      error={error}
    />
  )
}

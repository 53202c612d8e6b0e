import { networkAddress } from '#shared/base/network-address'
import { TextField } from '../../../ui/field'
import { NumberField } from '../../../ui/number-field'
import { settingsText } from '../../../ui/text/later'
import type { FormProblems } from '../../../ui/use-form'

/** A device's network address, as typed. */
interface TypedAddress {
  host: string
  port: string
}

export const addressFrom = ({ host, port }: TypedAddress) => ({
  host: host.trim(),
  port: Number(port.trim()),
})

export function addressProblems(typed: TypedAddress): FormProblems {
  const wrong = networkAddress.safeParse(addressFrom(typed)).error?.issues.map(({ path }) => path[0])
  return {
    ...(wrong?.includes('host') && { host: settingsText.problems.host }),
    ...(wrong?.includes('port') && { port: settingsText.problems.port }),
  }
}

interface AddressFieldsProps {
  draft: TypedAddress
  problems: FormProblems
  /** Explains where to find the address on the device. */
  hint: string
  set(part: Partial<TypedAddress>): void
}

/** The address and the port of a printer or a card terminal. */
export function AddressFields({ draft, problems, hint, set }: AddressFieldsProps) {
  return (
    <>
      <TextField
        label={settingsText.printer.host}
        name="host"
        value={draft.host}
        onValue={host => set({ host })}
        error={problems.host}
        hint={hint}
        spellCheck={false}
      />
      <NumberField
        label={settingsText.printer.port}
        name="port"
        value={draft.port}
        onValue={port => set({ port })}
        error={problems.port}
      />
    </>
  )
}

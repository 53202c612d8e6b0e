import { type StaffRecord, staffRecord } from '#shared/users/contract'
import { CheckBox } from '../../../ui/check-box'
import { Select } from '../../../ui/select'
import { commonText } from '../../../ui/text'
import { adminText } from '../../../ui/text/later'

const text = adminText.users
const roles = staffRecord.shape.role.options.map(value => ({ value, label: commonText.roles[value] }))

/** A user's role, and whether they can sign in at all. */
export function RightsFields(props: { record: StaffRecord; onChange(part: Partial<StaffRecord>): void }) {
  const { record, onChange } = props
  return (
    <>
      <div className="grid gap-1">
        <Select label={text.role} value={record.role} onValue={role => onChange({ role })} options={roles} />
        <p className="text-ink-faint text-meta">{text.roleHint[record.role]}</p>
      </div>
      <div>
        <CheckBox
          label={text.maySignIn}
          checked={record.state === 'active'}
          onChecked={may => onChange({ state: may ? 'active' : 'disabled' })}
        />
        {record.state === 'disabled' && <p className="text-ink-faint text-meta">{text.disabledHint}</p>}
      </div>
    </>
  )
}

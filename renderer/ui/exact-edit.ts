/**
 * Restates a form's edit in terms of the `stored` record that the form was filled from. A form shows less than is stored,
 * such as a time without its seconds, so the values that it reads back would look like somebody else's change.
 * @param read the values read from the form before and after editing
 */
export function exactEdit<T extends object>(stored: T, read: Record<'seen' | 'wanted', T>): typeof read {
  const [seen, wanted] = [{ ...read.seen }, { ...read.wanted }]
  for (const field of Object.keys(seen) as (keyof T)[]) {
    if (JSON.stringify(seen[field]) === JSON.stringify(wanted[field])) wanted[field] = stored[field]
    seen[field] = stored[field]
  }
  return { seen, wanted }
}

/** A form's validation errors by field name, without the fields that have none. */
export const problemsIn = (found: Record<string, string | false | null | undefined>) =>
  Object.fromEntries(Object.entries(found).filter(([, problem]) => problem)) as Record<string, string>

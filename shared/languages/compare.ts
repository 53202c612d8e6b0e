const isGroup = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The paths of the strings in `model` that are missing or empty in `translation`, such as `appText.menu.signOut`. */
export function missingWords(model: unknown, translation: unknown, path: string[] = []): string[] {
  if (isGroup(model))
    return Object.keys(model).flatMap(key =>
      missingWords(model[key], isGroup(translation) ? translation[key] : undefined, [...path, key]),
    )
  return model && (!translation || typeof translation !== typeof model) ? [path.join('.')] : []
}

/** `translation` with its gaps filled from `model`, so that translators can preview an unfinished language. */
export function completed<Words>(model: Words, translation: unknown): Words {
  if (!isGroup(model) || !isGroup(translation)) return (translation || model) as Words
  const filled = Object.keys(model).map(key => [key, completed(model[key], translation[key])])
  return { ...translation, ...Object.fromEntries(filled) }
}

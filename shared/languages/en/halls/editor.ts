/** The editor of a hall's plan. */
export const editorText = {}

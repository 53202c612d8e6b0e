/** Importing and exporting a hall's plan. */
export const planFilesText = {}

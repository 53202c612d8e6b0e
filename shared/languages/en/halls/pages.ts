/** The pages of halls, layouts and versions. */
export const hallsText = {}

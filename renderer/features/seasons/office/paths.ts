export const packagesPath = '/manage/packages'

export const packagePath = (packageId: string) => `${packagesPath}/${packageId}`

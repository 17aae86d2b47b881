import type { FormModel } from '../form/FormModel.ts'

/** The tool arguments for the fields of `UpgradeOptions`. */
export const getUpgradeArgs = (form: FormModel) => ({
  security_only: form.flag('security_only'),
  skip_failed_repositories: form.flag('skip_failed_repositories'),
})

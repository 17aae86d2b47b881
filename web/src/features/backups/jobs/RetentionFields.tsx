import { capitalize } from '../../../lib/format.ts'
import type { FormModel, FormValues } from '../../actions/form/FormModel.ts'
import { CheckboxInput, TextInput } from '../../actions/form/inputs.tsx'
import './jobs.css'

const PERIODS = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly'] as const
const KEEP_ALL = 'keep-all'
const MAX_COUNT = 1_000_000

/** The fields are named like the options of a Proxmox retention, such as `keep-daily=7,keep-weekly=4`. */
export function toRetentionValues(retention: string | null): FormValues {
  const options = new Map((retention ?? '').split(',').map((option) => option.split('=') as [string, string]))
  return {
    ...Object.fromEntries(PERIODS.map((period) => [`keep-${period}`, options.get(`keep-${period}`) ?? ''])),
    [KEEP_ALL]: options.get(KEEP_ALL) === '1',
  }
}

/** Empty if the storage's retention applies. */
export function readRetention(form: FormModel): string {
  if (form.flag(KEEP_ALL)) {
    return `${KEEP_ALL}=1`
  }
  return PERIODS.flatMap((period) => {
    const count = form.integer(`keep-${period}`, 0, MAX_COUNT)
    return count ? `keep-${period}=${count}` : []
  }).join()
}

export const isRetentionChanged = (form: FormModel): boolean =>
  form.isChanged(KEEP_ALL) || PERIODS.some((period) => form.isChanged(`keep-${period}`))

export function RetentionFields({ form }: { readonly form: FormModel }) {
  return (
    <fieldset className="retention-fields stack">
      <legend>Backups to keep</legend>
      {!form.flag(KEEP_ALL) && (
        <>
          <div className="retention-counts">
            {PERIODS.map((period) => (
              <TextInput
                key={period}
                name={`keep-${period}`}
                label={capitalize(period)}
                inputMode="numeric"
              />
            ))}
          </div>
          <p className="entry-hint">If all are empty, the storage’s retention applies.</p>
        </>
      )}
      <CheckboxInput name={KEEP_ALL} label="Keep all backups" />
    </fieldset>
  )
}

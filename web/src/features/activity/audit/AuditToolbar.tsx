import type { ChangeEvent, ReactNode } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Toolbar } from '../../../components/layout/Toolbar.tsx'
import { compareText } from '../../../lib/compareText.ts'
import { formatToolName } from '../../actions/formatTool.ts'
import { useTools } from '../../actions/useTools.ts'
import type { AuditFilter } from './api.ts'
import { VERDICT_LABELS } from './auditLabels.ts'

interface Props {
  readonly values: AuditFilter
  readonly onChange: (values: AuditFilter) => void
  readonly children: ReactNode
}

const MAX_TEXT_LENGTH = 200
/** These entries belong to another action and have no row of their own. */
const NESTED_VERDICTS = ['APPROVED', 'EDITED']
const VERDICT_OPTIONS = [
  ['', 'All verdicts'] as const,
  ...Object.entries({ ...VERDICT_LABELS, DENIED: 'Denied or withdrawn' }).filter(
    ([verdict]) => !NESTED_VERDICTS.includes(verdict),
  ),
]

export function AuditToolbar({ values, onChange, children }: Props) {
  const toolOptions = (useTools().data ?? [])
    .map(({ name }) => [name, formatToolName(name)] as const)
    .sort(([, left], [, right]) => compareText(left, right))
  const bind = (name: keyof AuditFilter) => ({
    value: values[name],
    onChange: (event: ChangeEvent<HTMLInputElement>) => onChange({ ...values, [name]: event.target.value }),
  })
  return (
    <Toolbar label="Audit filters">
      <input
        className="field"
        type="search"
        aria-label="User"
        placeholder="User, key or runbook"
        maxLength={MAX_TEXT_LENGTH}
        {...bind('actor')}
      />
      <input
        className="field"
        type="search"
        aria-label="Search details"
        placeholder="Search details"
        maxLength={MAX_TEXT_LENGTH}
        {...bind('text')}
      />
      <Select
        label="Action"
        hideLabel
        value={values.tool}
        options={[['', 'All actions'], ...toolOptions]}
        onChange={(tool) => onChange({ ...values, tool })}
      />
      <Select
        label="Verdict"
        hideLabel
        value={values.verdict}
        options={VERDICT_OPTIONS}
        onChange={(verdict) => onChange({ ...values, verdict })}
      />
      <Field label="From" type="date" {...bind('from')} />
      <Field label="Until" type="date" {...bind('until')} />
      {children}
    </Toolbar>
  )
}

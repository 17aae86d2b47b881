import type { AccountRole } from '../../../contract/rest.gen.ts'

export const roleOptions: readonly {
  readonly value: AccountRole
  readonly label: string
  readonly detail: string
}[] = [
  {
    value: 'device',
    label: 'Device',
    detail: 'A voice device. Can talk to the assistant but cannot open the dashboard.',
  },
  { value: 'viewer', label: 'Viewer', detail: 'Read-only access.' },
  { value: 'operator', label: 'Operator', detail: 'Can also start, stop and manage guests.' },
  { value: 'admin', label: 'Admin', detail: 'Can also change settings, users and clusters.' },
]

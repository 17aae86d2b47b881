import { GuestBackupsTab } from '../../backups/GuestBackupsTab.tsx'
import { GuestChangesTab } from '../../changes/ChangesTabs.tsx'
import { GuestChecksTab } from '../../service-checks/GuestChecksTab.tsx'
import { HardwareTab } from './HardwareTab.tsx'
import { SnapshotsTab } from './SnapshotsTab.tsx'
import { SummaryTab } from './SummaryTab.tsx'
import { TasksTab } from './TasksTab.tsx'

/** The IDs are part of the URL. */
export const guestTabs = [
  { id: '', title: 'Summary', Component: SummaryTab },
  { id: 'config', title: 'Hardware', Component: HardwareTab },
  { id: 'snapshots', title: 'Snapshots', Component: SnapshotsTab },
  { id: 'backups', title: 'Backups', Component: GuestBackupsTab },
  { id: 'checks', title: 'Service checks', Component: GuestChecksTab },
  { id: 'tasks', title: 'Tasks', Component: TasksTab },
  { id: 'changes', title: 'Changes', Component: GuestChangesTab },
] as const

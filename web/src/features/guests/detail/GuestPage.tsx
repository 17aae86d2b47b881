import type { PageProps } from '../../../lib/pageDefinition.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { getHaltReason } from '../haltReason.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import { guestPath } from '../../../lib/paths.ts'
import { useDocumentTitle } from '../../../hooks/useDocumentTitle.ts'
import { ActionButtons } from '../../actions/ActionButtons.tsx'
import { getGuestManagementActions, getGuestPowerActions } from '../../actions/resourceActions.ts'
import { OpenTerminalButton } from '../../terminal/OpenTerminalButton.tsx'
import { useCluster } from '../../clusters/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { NotFound } from '../../../components/NotFound.tsx'
import { Loading } from '../../../components/Notice.tsx'
import { PageTabs } from '../../../components/PageTabs.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { GuestBackupsTab } from '../../backups/GuestBackupsTab.tsx'
import { ConfigTab } from './ConfigTab.tsx'
import { OverviewTab } from './OverviewTab.tsx'
import { SnapshotsTab } from './SnapshotsTab.tsx'
import { TasksTab } from './TasksTab.tsx'
import '../../../components/detail.css'

export const guestTabs = [
  { id: '', title: 'Overview', view: OverviewTab },
  { id: 'config', title: 'Configuration', view: ConfigTab },
  { id: 'snapshots', title: 'Snapshots', view: SnapshotsTab },
  { id: 'backups', title: 'Backups', view: GuestBackupsTab },
  { id: 'tasks', title: 'Tasks', view: TasksTab },
] as const

export interface GuestTabProps {
  readonly cluster: string
  readonly guest: GuestView
}

export default function GuestPage({ cluster, params }: PageProps) {
  const vmid = Number(params.vmid)
  const guest = useCluster((whole) => whole.guests.get(vmid) ?? null)
  const home = useCluster((whole) => whole.header.name)
  const tab = guestTabs.find(({ id }) => id === (params.tab ?? ''))
  useDocumentTitle(tab?.id && tab.title, guest?.name ?? params.vmid, home)
  if (home === null) {
    return <Loading subject="the guest" lines={8} />
  }
  if (!guest) {
    return (
      <NotFound subject="guest" href={buildPath('c', cluster)}>
        <p>
          {params.vmid} is not among the guests that {home} lists.
        </p>
      </NotFound>
    )
  }
  const href = guestPath(cluster, vmid)
  return (
    <article className="detail">
      <Head guest={guest} home={home} />
      <div className="detail-acts">
        <ActionButtons label={`What can be done to ${guest.name}`} actions={getGuestPowerActions(cluster, guest)} />
        {guest.status === 'running' && !guest.missing && (
          <>
            {guest.type === 'container' && (
              <OpenTerminalButton cluster={cluster} target={`guest/${vmid}`} title={guest.name} />
            )}
            <OpenTerminalButton cluster={cluster} target={`console/${vmid}`} title={guest.name} label="Console" />
          </>
        )}
        <More guest={guest} cluster={cluster} />
      </div>
      <PageTabs
        label={`About ${guest.name}`}
        tabs={guestTabs.map(({ id, title }) => ({
          title,
          href: id ? `${href}/${id}` : href,
          current: id === tab?.id,
        }))}
      />
      {tab ? (
        <tab.view cluster={cluster} guest={guest} />
      ) : (
        <NotFound subject="part" href={href} linkLabel="the guest">
          <p>A guest has no “{params.tab}”.</p>
        </NotFound>
      )}
    </article>
  )
}

function More({ guest, cluster }: GuestTabProps) {
  const offers = getGuestManagementActions(cluster, guest)
  const may = useHasRole('operator')
  if (!may || offers.length === 0) {
    return null
  }
  return (
    <details className="offers-more">
      <summary className="btn">More</summary>
      <ActionButtons label={`What else can be done to ${guest.name}`} actions={offers} />
    </details>
  )
}

function Head({ guest, home }: { guest: GuestView; home: string }) {
  const state = guest.missing ? 'missing' : guest.status
  const halt = getHaltReason(guest)
  return (
    <>
      <header className="detail-head">
        <StatusIcon {...statusAppearance(state)} />
        <h1>{guest.name}</h1>
        <span className="detail-state" data-state={state}>
          {state}
        </span>
        <span className="detail-kind">
          {guest.template ? 'template' : guest.type === 'vm' ? 'virtual machine' : 'container'} {guest.vmid} ·{' '}
          {home}
        </span>
      </header>
      {guest.missing && (
        <p className="detail-note">Proxmox no longer lists it. This is what was last seen.</p>
      )}
      {halt && (
        <p className="detail-note">
          It stands still: {halt.why}. {halt.cure}
        </p>
      )}
      {guest.status === 'unknown' && !guest.missing && (
        <p className="detail-note">Its node does not tell its state, so it may or may not be running.</p>
      )}
    </>
  )
}

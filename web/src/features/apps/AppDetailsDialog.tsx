import type { ReactNode } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { AppItem } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { AppHealth, AppStatus, AppUpdate, OpenAppLink } from './appCells.tsx'
import { APP_KINDS, formatAppGuest } from './appDisplay.ts'

const withNote = (value: ReactNode, note: string | null) => (
  <>
    {value}
    {note && <p className="dim">{note}</p>}
  </>
)

export function AppDetailsDialog({ app, onClose }: { readonly app: AppItem; readonly onClose: () => void }) {
  const optional = (label: string, value: string | null) => (value ? [[label, value] as const] : [])
  return (
    <TitledDialog title={`${app.title} in ${formatAppGuest(app)}`} onClose={onClose}>
      <div className="stack app-details">
        <DescriptionList
          rows={[
            [APP_KINDS[app.kind], app.name],
            ['State', withNote(<AppStatus app={app} />, app.detail)],
            ...optional('Start error', app.startError),
            ['Health', <AppHealth key="health" app={app} />],
            ['Version', app.version],
            ['Update', withNote(<AppUpdate app={app} />, app.updateNote)],
            ...optional('Image', app.image),
            ...optional('Compose project', app.project),
            ...optional('Ports', app.ports.join(', ')),
            ['Last read', app.checkedAt && formatTimestamp(app.checkedAt)],
          ]}
        />
        <div className="dialog-actions">
          <OpenAppLink app={app} iconOnly={false} />
        </div>
      </div>
    </TitledDialog>
  )
}

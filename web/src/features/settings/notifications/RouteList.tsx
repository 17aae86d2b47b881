import { updateNotificationSettings } from './api.ts'
import type { NotificationRoute, NotificationsView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { RouteForm } from './RouteForm.tsx'

interface Props {
  readonly view: NotificationsView
  readonly onChange: () => void
}

const blank: NotificationRoute = {
  name: '',
  atLeast: 'warning',
  approvals: true,
  digest: true,
  visitors: true,
  clusters: [],
  tags: [],
  channels: [],
  firstOnly: false,
  quietFrom: null,
  quietTo: null,
  criticalPasses: true,
}

/** What a route does, in one line. */
function wordsOf(route: NotificationRoute, { channels }: NotificationsView): string {
  const names = route.channels.flatMap((id) => channels.find((each) => each.id === id)?.name ?? [])
  const what = [
    route.atLeast === 'critical' ? 'critical problems' : 'problems',
    ...(route.approvals ? ['approvals'] : []),
    ...(route.digest ? ['the digest'] : []),
    ...(route.visitors ? ['visitors'] : []),
  ]
  return [
    what.join(', '),
    ...(route.clusters.length > 0 ? [`of ${route.clusters.join(', ')}`] : []),
    ...(route.tags.length > 0 ? [`tagged ${route.tags.join(', ')}`] : []),
    `to ${names.length > 0 ? names.join(route.firstOnly ? ', else ' : ', ') : 'every channel'}`,
    ...(route.quietFrom ? [`quiet ${route.quietFrom.slice(0, 5)}–${route.quietTo?.slice(0, 5)}`] : []),
  ].join(' · ')
}

/** Which channels hear of what, and when they are left in peace. */
export function RouteList({ view, onChange }: Props) {
  const [asking, setAsking] = useDraft<number | null>('route', null)
  const { busy, refusal, run } = useOrder()
  const { routes } = view.settings
  const save = (next: readonly NotificationRoute[]) =>
    run(async () => void (await updateNotificationSettings({ ...view.settings, routes: next }))).then((ok) => {
      if (!ok) {
        return
      }
      setAsking(null)
      onChange()
    })
  return (
    <section className="settings-block">
      <h2>Who hears of what</h2>
      <ul className="rows" aria-label="Routes">
        {routes.map((route, i) => (
          <li key={route.name}>
            <div className="row-main">
              <b>{route.name}</b>
              <span className="row-about">{wordsOf(route, view)}</span>
            </div>
            <div className="row-buttons">
              <button type="button" className="btn" disabled={busy} onClick={() => setAsking(i)}>
                Edit<span className="sr-only"> {route.name}</span>
              </button>
              <button
                type="button"
                className="btn btn-danger"
                disabled={busy}
                onClick={() => void save(routes.filter((_, each) => each !== i))}
              >
                Remove<span className="sr-only"> {route.name}</span>
              </button>
            </div>
          </li>
        ))}
      </ul>
      {routes.length === 0 && <p className="row-about">Nobody hears of anything.</p>}
      <div className="form-buttons">
        <button type="button" className="btn" onClick={() => setAsking(routes.length)}>
          Add a route
        </button>
      </div>
      {asking === null && <ErrorMessage error={refusal} />}
      {asking !== null && (
        <TitledDialog title={routes[asking]?.name ?? 'Add a route'} onClose={() => setAsking(null)}>
          <RouteForm
            view={view}
            before={routes[asking] ?? blank}
            busy={busy}
            refusal={refusal}
            onSave={(route) => void save([...routes.slice(0, asking), route, ...routes.slice(asking + 1)])}
            onCancel={() => setAsking(null)}
          />
        </TitledDialog>
      )}
    </section>
  )
}

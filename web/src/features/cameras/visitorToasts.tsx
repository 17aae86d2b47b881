import { toast } from 'sonner'
import { useImageUrl } from './useCameras.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useEventStore } from '../activity/events/store.ts'
import { navigate } from '../../lib/navigation.ts'
import { showBrowserNotification } from '../../lib/browserNotifications.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'

/** Older than this it is history, such as what a reconnect brings. */
const FRESH = 120_000
const SHOWN = { known: 12_000, unknown: 60_000 } as const
const KEPT = 50

type Happened = ReturnType<typeof useEventStore.getState>['latestEvents'][number]

/** What the event `camera.person` holds. */
interface Visitor {
  readonly camera: string
  readonly title: string
  readonly known: boolean
  readonly thumbnail: string
}

function Thumbnail({ of }: { readonly of: string }) {
  const url = useImageUrl(of)
  return url === null ? null : <img className="toast-picture" src={url} alt="" />
}

function show(id: string, text: string, { camera, known, thumbnail }: Visitor): void {
  toast(text, {
    id,
    description: <Thumbnail of={thumbnail} />,
    duration: known ? SHOWN.known : SHOWN.unknown,
    className: known ? 'toast-act' : 'toast-error',
    icon: known ? (
      <StatusIcon shape="disc" tone="good" label="known" />
    ) : (
      <StatusIcon shape="question" tone="warn" label="unknown" />
    ),
    action: { label: 'Show', onClick: () => navigate(buildPath('cameras', camera)) },
  })
  showBrowserNotification(text, '', id, buildPath('cameras', camera))
}

/** Shows who came to an entrance, and corrects it where a face was recognised later; returns what ends it. */
export function subscribeVisitorToasts(): () => void {
  const told = new Map<string, Visitor>()
  const tell = ({ type, at, correlation, summary, data }: Happened) => {
    if (correlation === null || Date.now() - Date.parse(at) > FRESH) {
      return
    }
    const id = `visitor ${correlation}`
    if (type === 'camera.person') {
      const visitor = data as Visitor
      if (told.size >= KEPT) {
        told.clear()
      }
      told.set(id, visitor)
      show(id, summary, visitor)
    }
    const before = told.get(id)
    if (type !== 'camera.face' || !before || before.known) {
      return
    }
    const known = { ...before, known: true }
    told.set(id, known)
    show(id, `It is ${(data as { readonly name: string }).name}, at the camera ${before.title}.`, known)
  }
  return useEventStore.subscribe(({ latestEvents: fresh }, before) => {
    if (fresh !== before.latestEvents) {
      fresh.forEach(tell)
    }
  })
}

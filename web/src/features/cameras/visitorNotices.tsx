import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { showBrowserNotification } from '../../lib/browser/browserNotifications.ts'
import { showNotice } from '../../lib/noticeStore.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useEventStore } from '../events/store.ts'
import { useImageUrl } from './useImageUrl.ts'

/** Older events, such as those replayed after a reconnect, are not shown. */
const MAX_EVENT_AGE_MS = 120_000
const DURATIONS_MS = { known: 12_000, unknown: 60_000 } as const
const MAX_TRACKED_VISITORS = 50

type FeedEvent = ReturnType<typeof useEventStore.getState>['latestEvents'][number]

/** The data of a `camera.person` event. */
interface Visitor {
  readonly camera: string
  readonly title: string
  readonly known: boolean
  readonly thumbnail: string
  readonly simulated?: boolean
}

function Thumbnail({ path }: { readonly path: string }) {
  const url = useImageUrl(path)
  return url === null ? null : <img className="tray-image" src={url} alt="" />
}

function show(id: string, summary: string, { camera, known, thumbnail, simulated }: Visitor): void {
  const text = simulated ? `[Simulated] ${summary}` : summary
  showNotice({
    id,
    title: text,
    image: <Thumbnail path={thumbnail} />,
    durationMs: known ? DURATIONS_MS.known : DURATIONS_MS.unknown,
    icon: known ? (
      <StatusIcon shape="disc" tone="good" label="known" />
    ) : (
      <StatusIcon shape="question" tone="warn" label="unknown" />
    ),
    action: { label: 'View camera', onClick: () => navigate(buildPath('cameras', camera)) },
  })
  showBrowserNotification(text, '', id, buildPath('cameras', camera))
}

/** Shows a notice for each visitor, and updates it when a face is recognized. Returns the unsubscribe function. */
export function subscribeVisitorNotices(): () => void {
  const visitors = new Map<string, Visitor>()
  const handleEvent = ({ type, at, correlation, summary, data }: FeedEvent) => {
    if (correlation === null || Date.now() - Date.parse(at) > MAX_EVENT_AGE_MS) {
      return
    }
    const id = `visitor ${correlation}`
    if (type === 'camera.person') {
      const visitor = data as Visitor
      if (visitors.size >= MAX_TRACKED_VISITORS) {
        visitors.clear()
      }
      visitors.set(id, visitor)
      show(id, summary, visitor)
    }
    const previous = visitors.get(id)
    if (type !== 'camera.face' || !previous || previous.known) {
      return
    }
    const known = { ...previous, known: true }
    visitors.set(id, known)
    show(id, `${(data as { readonly name: string }).name} was recognized at ${previous.title}.`, known)
  }
  return useEventStore.subscribe(({ latestEvents }, previous) => {
    if (latestEvents !== previous.latestEvents) {
      latestEvents.forEach(handleEvent)
    }
  })
}

import { toast } from 'sonner'
import { usePicture } from '../hub/cameras.ts'
import { path } from '../lib/match.ts'
import { useEvents } from '../stores/events.ts'
import { navigate } from '../stores/location.ts'
import { tellOutside } from '../stores/notify.ts'
import { Mark } from '../ui/Mark.tsx'

/** Older than this it is history, such as what a reconnect brings. */
const FRESH = 120_000
const SHOWN = { known: 12_000, unknown: 60_000 } as const
const KEPT = 50

type Happened = ReturnType<typeof useEvents.getState>['fresh'][number]

/** What the event `camera.person` holds. */
interface Visitor {
  readonly camera: string
  readonly title: string
  readonly known: boolean
  readonly thumbnail: string
}

function Thumbnail({ of }: { readonly of: string }) {
  const url = usePicture(of)
  return url === null ? null : <img className="toast-picture" src={url} alt="" />
}

function show(id: string, text: string, { camera, known, thumbnail }: Visitor): void {
  toast(text, {
    id,
    description: <Thumbnail of={thumbnail} />,
    duration: known ? SHOWN.known : SHOWN.unknown,
    className: known ? 'toast-act' : 'toast-error',
    icon: known ? (
      <Mark shape="disc" tone="good" label="known" />
    ) : (
      <Mark shape="question" tone="warn" label="unknown" />
    ),
    action: { label: 'Show', onClick: () => navigate(path('cameras', camera)) },
  })
  tellOutside(text, '', id, path('cameras', camera))
}

/** Shows who came to an entrance, and corrects it where a face was recognised later; returns what ends it. */
export function tellVisitors(): () => void {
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
  return useEvents.subscribe(({ fresh }, before) => {
    if (fresh !== before.fresh) {
      fresh.forEach(tell)
    }
  })
}

import type { CameraView, ChatToolLine } from '../../../contract/rest.gen.ts'
import { useCameras, useImageUrl } from '../../cameras/useCameras.ts'
import { LiveView } from '../../cameras/LiveView.tsx'
import { useChatStore } from '../store.ts'
import './tool-camera-view.css'

const LIVE = /^(show|close)_live_feed$/

/** The last call that opened or closed live pictures in the conversation on the screen: only that one counts. */
const useLastFeed = (): string | null =>
  useChatStore(({ openConversationId: open, conversations: talks, streamingReplies: live }) => {
    if (open === null) {
      return null
    }
    const tools = [...(talks[open]?.lines ?? []).flatMap((line) => line.tools), ...(live[open]?.tools ?? [])]
    return (
      tools.filter(({ name, status }) => LIVE.test(name) && status === 'completed').at(-1)?.callId ?? null
    )
  })

/** The picture that a call was given, as it was kept under its audit id; nothing once that is deleted. */
function Snapshot({ call, title }: { readonly call: string; readonly title: string }) {
  const url = useImageUrl(`/api/cameras/pictures/${call}.jpg`)
  return (
    url !== null && (
      <figure className="chat-picture">
        <img className="still" src={url} alt={title} />
        <figcaption>{title}, when it was asked for</figcaption>
      </figure>
    )
  )
}

function Live({ call, camera }: { readonly call: string; readonly camera: CameraView }) {
  return (
    useLastFeed() === call && (
      <figure className="chat-picture">
        <LiveView camera={camera} />
        <figcaption>{camera.title}, live</figcaption>
      </figure>
    )
  )
}

const wordsOf = (text: string) =>
  text
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => !['', 'the', 'my', 'our', 'camera', 'cam'].includes(word))

/** The camera that tools take a text for: by its name or title, else the only one that has all its words. */
function cameraOf(cameras: readonly CameraView[], named: string): CameraView | undefined {
  const exact = cameras.find(({ name, title }) =>
    [name, title].some((each) => each.toLowerCase() === named.toLowerCase()),
  )
  const words = wordsOf(named)
  const like = cameras.filter(({ name, title }) => {
    const own = wordsOf(`${name} ${title}`)
    return words.length > 0 && words.every((word) => own.includes(word))
  })
  return exact ?? (like.length === 1 ? like[0] : undefined)
}

/** What the camera that a call named sees: live until that is closed, else as it was then. */
export default function ToolCameraView({
  tool: { name, args, callId, auditId },
}: {
  readonly tool: ChatToolLine
}) {
  const { value } = useCameras()
  const named = String((args as { readonly camera?: unknown }).camera)
  const camera = cameraOf(value?.cameras ?? [], named)
  if (LIVE.test(name)) {
    return camera ? <Live call={callId} camera={camera} /> : null
  }
  return auditId === null ? null : <Snapshot call={auditId} title={camera?.title ?? named} />
}

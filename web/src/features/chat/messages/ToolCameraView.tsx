import type { CameraView, ChatToolLine } from '../../../contract/rest.gen.ts'
import { LiveView } from '../../cameras/LiveView.tsx'
import { useCameras } from '../../cameras/useCameras.ts'
import { useImageUrl } from '../../cameras/useImageUrl.ts'
import { useChatStore } from '../store.ts'
import './tool-camera-view.css'

const LIVE_FEED_TOOLS = ['show_live_feed', 'close_live_feed']
const FILLER_WORDS = ['', 'the', 'my', 'our', 'camera', 'cam']

/** A live view stays open until a later call in its conversation opens or closes one. */
const useIsLatestLiveFeed = (callId: string): boolean =>
  useChatStore(({ openConversationIds, conversations, streamingReplies }) =>
    openConversationIds.some((id) => {
      const stored = (conversations[id]?.lines ?? []).flatMap((line) => line.tools)
      const calls = [...stored, ...(streamingReplies[id]?.tools ?? [])]
      return (
        calls.findLast(({ name, status }) => LIVE_FEED_TOOLS.includes(name) && status === 'completed')
          ?.callId === callId
      )
    }),
  )

/** The image that the server stored for a call. Renders nothing once it has expired. */
function Snapshot({ auditId, title }: { readonly auditId: string; readonly title: string }) {
  const url = useImageUrl(`/api/cameras/pictures/${auditId}.jpg`)
  return (
    url !== null && (
      <figure className="chat-image">
        <img className="camera-image" src={url} alt={title} />
        <figcaption>{title}, at the time of the request</figcaption>
      </figure>
    )
  )
}

function LiveFeed({ callId, camera }: { readonly callId: string; readonly camera: CameraView }) {
  return (
    useIsLatestLiveFeed(callId) && (
      <figure className="chat-image">
        <LiveView camera={camera} />
        <figcaption>{camera.title}, live</figcaption>
      </figure>
    )
  )
}

const splitWords = (text: string) =>
  text
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => !FILLER_WORDS.includes(word))

/** Matches as the camera tools do: by name or title, or else the only camera that has all the words. */
function findCamera(cameras: readonly CameraView[], text: string): CameraView | undefined {
  const exact = cameras.find(({ name, title }) =>
    [name.toLowerCase(), title.toLowerCase()].includes(text.toLowerCase()),
  )
  const words = splitWords(text)
  const similar = cameras.filter(({ name, title }) => {
    const cameraWords = splitWords(`${name} ${title}`)
    return words.length > 0 && words.every((word) => cameraWords.includes(word))
  })
  return exact ?? (similar.length === 1 ? similar[0] : undefined)
}

/** The live view or snapshot that a camera tool returned. */
export default function ToolCameraView({ tool }: { readonly tool: ChatToolLine }) {
  const { data } = useCameras()
  const cameraName = String((tool.args as { readonly camera?: unknown }).camera)
  const camera = findCamera(data?.cameras ?? [], cameraName)
  if (LIVE_FEED_TOOLS.includes(tool.name)) {
    return camera ? <LiveFeed callId={tool.callId} camera={camera} /> : null
  }
  return tool.auditId === null ? null : (
    <Snapshot auditId={tool.auditId} title={camera?.title ?? cameraName} />
  )
}

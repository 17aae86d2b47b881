import { useQuery, useQueryClient } from '@tanstack/react-query'
import { type Connection, ConnectionPanel } from '../../../components/ConnectionPanel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SpeechServerView } from '../../../contract/rest.gen.ts'
import { removeSpeechServer, type SpeechServerKind, speechServersQuery, testSpeechServer } from './api.ts'
import { SpeechServerForm } from './SpeechServerForm.tsx'
import { findSpeechApi, PRICE_UNITS } from './speechApis.ts'

const TEXTS = {
  'speech-to-text': {
    title: 'Speech to text',
    emptyTitle: 'Using the built-in recognizer',
    purpose: 'A server such as Whisper understands any sentence, not only common commands.',
    connectLabel: 'Connect speech to text',
    removalText: 'The built-in recognizer takes over, and a saved API key is deleted.',
  },
  'text-to-speech': {
    title: 'Text to speech',
    emptyTitle: 'Using the built-in voices',
    purpose: 'A server such as Piper or ElevenLabs sounds more natural.',
    connectLabel: 'Connect text to speech',
    removalText: 'The built-in voices take over, and a saved API key is deleted.',
  },
} as const

function toConnection(kind: SpeechServerKind, server: SpeechServerView): Connection {
  const { label, defaultModel, voice } = findSpeechApi(kind, server.api)
  return {
    ...server,
    name: server.address,
    facts: [
      label,
      voice ? server.voice : defaultModel !== undefined && server.model,
      server.price > 0 && `$${server.price} ${PRICE_UNITS[kind]}`,
    ],
  }
}

export default function SpeechSettings() {
  const query = useQuery(speechServersQuery)
  return (
    <QueryBoundary subject="speech servers" query={query}>
      {({ speechToText, textToSpeech, error }) => (
        <>
          <ErrorMessage error={error} />
          <SpeechServerPanel kind="speech-to-text" server={speechToText} />
          <SpeechServerPanel kind="text-to-speech" server={textToSpeech} />
        </>
      )}
    </QueryBoundary>
  )
}

interface PanelProps {
  readonly kind: SpeechServerKind
  readonly server: SpeechServerView | null
}

function SpeechServerPanel({ kind, server }: PanelProps) {
  const client = useQueryClient()
  return (
    <ConnectionPanel
      {...TEXTS[kind]}
      connection={server && toConnection(kind, server)}
      test={() => testSpeechServer(kind)}
      version={server?.version}
      remove={(version) => removeSpeechServer(kind, version)}
      renderForm={(onDone, onCancel) => (
        <SpeechServerForm kind={kind} saved={server} onDone={onDone} onCancel={onCancel} />
      )}
      onChange={() => void client.invalidateQueries({ queryKey: ['voice'] })}
    />
  )
}

import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { VoiceChoice, VoicePart } from '../../../contract/rest.gen.ts'
import { getVoiceStatus } from '../api.ts'
import { readAloud, stopSpeaking } from '../live.ts'
import { useVoicePreferences, useVoiceStore } from '../store.ts'
import { CertificateTrustHelp } from './CertificateTrustHelp.tsx'
import './voice-settings.css'

const TEST_SENTENCE = 'This is how I sound. All nodes are online, and no approvals are pending.'
const SPEEDS = [
  ['0.75', 'Slow'],
  ['1', 'Normal'],
  ['1.25', 'Fast'],
  ['1.5', 'Faster'],
] as const

const needsAttention = ({ install, needed, lastError }: VoicePart) =>
  Boolean(lastError) || (needed && install !== null)

export default function VoiceSettings() {
  const query = useQuery({ queryKey: ['voice'], queryFn: getVoiceStatus })
  const { alerts, answers, wake } = useVoicePreferences()
  return (
    <>
      <section className="settings-block">
        <p>These settings are stored in this browser.</p>
        <Switch
          label="Read alerts aloud"
          description="While Jarvis is open, except in quiet hours."
          checked={alerts}
          onChange={(on) => useVoicePreferences.setState({ alerts: on })}
        />
        <Switch
          label="Read answers aloud"
          description="Also for typed messages."
          checked={answers}
          onChange={(on) => useVoicePreferences.setState({ answers: on })}
        />
        <Switch
          label="Listen for “hey Jarvis”"
          description="While the Assistant page is open. No audio leaves the server before the wake word."
          checked={wake}
          onChange={(on) => useVoicePreferences.setState({ wake: on })}
        />
      </section>
      <Panel title="Speech output">
        <div className="stack">
          <SpeechOutput voices={query.data?.voices ?? []} />
          <QueryBoundary subject="voice components" query={query} lines={1}>
            {({ parts }) => (
              <Details title="Components" open={parts.some(needsAttention)}>
                <ul className="rows" aria-label="Components">
                  {parts.map((part) => (
                    <ComponentRow key={part.name} part={part} />
                  ))}
                </ul>
              </Details>
            )}
          </QueryBoundary>
        </div>
      </Panel>
      <CertificateTrustHelp authority={query.data?.authority ?? null} />
    </>
  )
}

function SpeechOutput({ voices }: { readonly voices: readonly VoiceChoice[] }) {
  const { voice, speed, volume } = useVoicePreferences()
  const { reading, error } = useVoiceStore()
  // Errors from before the test are not shown here.
  const [tested, setTested] = useState(false)
  const toggleTest = () => {
    setTested(true)
    if (reading === null) {
      void readAloud(TEST_SENTENCE, 'test')
    } else {
      stopSpeaking()
    }
  }
  return (
    <>
      <div className="field-row">
        <Select
          label="Voice"
          value={voice ?? ''}
          options={[['', 'Default'], ...voices.map(({ id, title }) => [id, title] as const)]}
          onChange={(id) => useVoicePreferences.setState({ voice: id === '' ? null : id })}
        />
        <Select
          label="Speed"
          value={String(speed)}
          options={SPEEDS}
          onChange={(value) => useVoicePreferences.setState({ speed: Number(value) })}
        />
      </div>
      <label className="entry voice-volume">
        Volume
        <input
          type="range"
          min={0}
          max={1}
          step={0.05}
          value={volume}
          aria-valuetext={`${Math.round(volume * 100)}%`}
          onChange={(event) => useVoicePreferences.setState({ volume: event.target.valueAsNumber })}
        />
      </label>
      <div className="form-buttons">
        <button type="button" className="btn" onClick={toggleTest}>
          {reading === null ? 'Test voice' : 'Stop speaking'}
        </button>
        {tested && error !== null && <p role="alert">{error}</p>}
      </div>
    </>
  )
}

const getStatusIcon = ({ install, needed, lastError }: VoicePart) => {
  if (lastError) {
    return { shape: 'triangle', tone: 'warn', label: 'failing' } as const
  }
  if (install === null) {
    return { shape: 'disc', tone: 'good', label: 'installed' } as const
  }
  return needed
    ? ({ shape: 'cross', tone: 'bad', label: 'missing' } as const)
    : ({ shape: 'triangle', tone: 'warn', label: 'missing' } as const)
}

const ComponentRow = ({ part }: { readonly part: VoicePart }) => (
  <li>
    <div className="row-main">
      <b>
        <StatusIcon {...getStatusIcon(part)} /> {part.name}
      </b>
      <span className="row-description">{part.does}</span>
      {part.lastError && <span className="row-description">The last request failed: {part.lastError}</span>}
      {part.install !== null && <CommandSnippet commands={[part.install]} />}
    </div>
  </li>
)

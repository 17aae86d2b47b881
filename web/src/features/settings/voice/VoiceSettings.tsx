import { useState } from 'react'
import { getVoiceStatus } from '../../voice/api.ts'
import type { VoiceChoice, VoicePart } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { stopSpeaking, readAloud } from '../../voice/live.ts'
import { useVoiceStore, useVoicePreferences } from '../../voice/store.ts'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { Select } from '../../../components/Select.tsx'
import { Switch } from '../../../components/Switch.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { CertificateTrustHelp } from './CertificateTrustHelp.tsx'
import './voice-settings.css'

const TEST = 'This is how I sound. All nodes are online, and nothing waits for you.'
const SPEEDS = [
  ['0.75', 'Slow'],
  ['1', 'Usual'],
  ['1.25', 'Fast'],
  ['1.5', 'Faster'],
] as const

/** What this device says and hears, and what the server has for it. */
export default function VoiceSettings() {
  const asked = useAnswer('voice', getVoiceStatus)
  const { alerts, answers, wake } = useVoicePreferences()
  return (
    <>
      <section className="settings-block">
        <p>These choices are kept in this browser.</p>
        <Switch
          label="Read alerts aloud"
          description="As they come, while a page of Jarvis is open here. The quiet hours of your notifications hold for them, too."
          checked={alerts}
          onChange={(on) => useVoicePreferences.setState({ alerts: on })}
        />
        <Switch
          label="Read answers aloud"
          description="To what you type in the chat; what you speak is answered aloud anyway."
          checked={answers}
          onChange={(on) => useVoicePreferences.setState({ answers: on })}
        />
        <Switch
          label="Listen for “hey Jarvis”"
          description="As long as the chat is open in this browser. Until the name was said, nothing leaves the machine of the server."
          checked={wake}
          onChange={(on) => useVoicePreferences.setState({ wake: on })}
        />
      </section>
      <section className="settings-block" aria-labelledby="sound-title">
        <h2 id="sound-title">How it sounds</h2>
        <Sound voices={asked.value?.voices ?? []} />
      </section>
      <section className="settings-block" aria-labelledby="parts-title">
        <h2 id="parts-title">What it takes</h2>
        <QueryBoundary subject="what is installed" query={asked}>
          {({ parts }) => (
            <ul className="rows" aria-label="Parts">
              {parts.map((part) => (
                <Part key={part.name} of={part} />
              ))}
            </ul>
          )}
        </QueryBoundary>
      </section>
      <CertificateTrustHelp authority={asked.value?.authority ?? null} />
    </>
  )
}

function Sound({ voices }: { readonly voices: readonly VoiceChoice[] }) {
  const { voice, speed, volume } = useVoicePreferences()
  const { reading, error: failure } = useVoiceStore()
  // What went wrong before, elsewhere, is not told here.
  const [tried, setTried] = useState(false)
  const press = () => {
    setTried(true)
    if (reading === null) {
      void readAloud(TEST, 'test')
    } else {
      stopSpeaking()
    }
  }
  return (
    <>
      <div className="entry-pair">
        <Select
          label="Voice"
          value={voice ?? ''}
          options={[['', 'The usual one'], ...voices.map(({ id, title }) => [id, title] as const)]}
          onChange={(id) => useVoicePreferences.setState({ voice: id === '' ? null : id })}
        />
        <Select
          label="Speed"
          value={String(speed)}
          options={SPEEDS}
          onChange={(words) => useVoicePreferences.setState({ speed: Number(words) })}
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
          aria-valuetext={`${Math.round(volume * 100)} %`}
          onChange={(event) => useVoicePreferences.setState({ volume: event.target.valueAsNumber })}
        />
      </label>
      <div className="form-buttons">
        <button type="button" className="btn" onClick={press}>
          {reading === null ? 'Say something' : 'Be quiet'}
        </button>
        {tried && failure !== null && <p role="alert">{failure}</p>}
      </div>
    </>
  )
}

const faceOf = ({ install, needed, lastError }: VoicePart) => {
  if (lastError) {
    return { shape: 'triangle', tone: 'warn', label: 'failing' } as const
  }
  if (install === null) {
    return { shape: 'disc', tone: 'good', label: 'there' } as const
  }
  return needed
    ? ({ shape: 'cross', tone: 'bad', label: 'missing' } as const)
    : ({ shape: 'triangle', tone: 'warn', label: 'missing' } as const)
}

const Part = ({ of }: { readonly of: VoicePart }) => (
  <li>
    <div className="row-main">
      <b>
        <StatusIcon {...faceOf(of)} /> {of.name}
      </b>
      <span className="row-about">{of.does}</span>
      {of.lastError && <span className="row-about">The last request failed: {of.lastError}</span>}
      {of.install !== null && <CommandSnippet lines={[of.install]} />}
    </div>
  </li>
)

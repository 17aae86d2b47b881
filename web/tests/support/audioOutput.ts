import type { Page } from '@playwright/test'

/** The duration and peak level of the audio that was played. */
export interface PlayedAudio {
  readonly seconds: number
  readonly peak: number
}

/** Records the audio that the page plays, starting with the next page load. */
export async function recordAudioOutput(page: Page): Promise<() => Promise<PlayedAudio>> {
  await page.addInitScript(() => {
    const played = { seconds: 0, peak: 0 }
    Object.assign(globalThis, { played })
    const start = AudioBufferSourceNode.prototype.start
    AudioBufferSourceNode.prototype.start = function (...when) {
      played.seconds += this.buffer?.duration ?? 0
      for (const sample of this.buffer?.getChannelData(0) ?? []) {
        played.peak = Math.max(played.peak, sample)
      }
      start.apply(this, when)
    }
  })
  return () => page.evaluate(() => Reflect.get(globalThis, 'played') as PlayedAudio)
}

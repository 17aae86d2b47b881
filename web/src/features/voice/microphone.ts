/** Streams 16-bit samples at 16 kHz from the microphone. Resolves to the function that closes it. */
export async function openMicrophone(
  onSamples: (samples: Int16Array<ArrayBuffer>) => void,
): Promise<() => void> {
  // Browsers provide the microphone only in secure contexts.
  if (!navigator.mediaDevices) {
    throw new Error('The microphone requires HTTPS or localhost.')
  }
  // Noise suppression removes parts of words, and gain control amplifies pauses. The server detects speech itself.
  const stream = await navigator.mediaDevices.getUserMedia({
    audio: { channelCount: 1, echoCancellation: true, noiseSuppression: false, autoGainControl: false },
  })
  const context = new AudioContext({ sampleRate: 16_000 })
  const close = () => {
    for (const track of stream.getTracks()) {
      track.stop()
    }
    void context.close()
  }
  try {
    await context.audioWorklet.addModule('/microphone.js')
    const worklet = new AudioWorkletNode(context, 'microphone')
    worklet.port.onmessage = ({ data }: MessageEvent<Int16Array<ArrayBuffer>>) => onSamples(data)
    context.createMediaStreamSource(stream).connect(worklet)
    return close
  } catch (error) {
    close()
    throw error
  }
}

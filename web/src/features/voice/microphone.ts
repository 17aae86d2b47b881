/** Opens the microphone and hands over what it hears, 16-bit samples at 16 kHz; gives what closes it. */
export async function openMicrophone(hear: (samples: Int16Array<ArrayBuffer>) => void): Promise<() => void> {
  // Browsers have none for pages that others on the network could have changed.
  if (!navigator.mediaDevices) {
    throw new Error('Browsers give the microphone only to pages over HTTPS, or on this machine.')
  }
  // What takes away noise takes away parts of the words, too, and what evens out their strength lifts the noise
  // between them; the server tells them apart by itself.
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
    const heard = new AudioWorkletNode(context, 'microphone')
    heard.port.onmessage = ({ data }: MessageEvent<Int16Array<ArrayBuffer>>) => hear(data)
    context.createMediaStreamSource(stream).connect(heard)
    return close
  } catch (problem) {
    close()
    throw problem
  }
}

namespace Jarvis.Server.Voice;

/// <summary>
/// The server methods of <c>/hubs/voice</c> (MessagePack). Recognized speech is sent to the assistant as a chat
/// message.
/// </summary>
public interface IVoiceHub
{
    /// <summary>Starts listening and interrupts any speech output.</summary>
    Task Start(VoiceMode mode, AudioFormat format);

    /// <summary>Sends microphone audio: 16-bit mono samples at 16 kHz, at most 250 ms per call.</summary>
    /// <param name="bytes">The samples, little-endian.</param>
    /// <param name="seq">The sequence number, counted from 0 after each start.</param>
    Task Audio(byte[] bytes, int seq);

    /// <summary>Ends the utterance. The microphone is closed.</summary>
    Task End();

    /// <summary>Discards the utterance and stops the answer.</summary>
    Task Cancel();

    /// <summary>Sets the speech output preferences of this connection.</summary>
    /// <param name="format">The audio format of speech output.</param>
    /// <param name="alerts">Whether new alerts are read aloud.</param>
    /// <param name="voice">A voice listed by <c>GET /api/voice</c>, or null for the default.</param>
    /// <param name="speed">From 0.5 to 2, where 1 is normal. Not every voice supports it.</param>
    Task Wish(AudioFormat format, bool alerts, string? voice, double speed);

    /// <summary>Reads a text aloud and interrupts any speech output.</summary>
    /// <param name="text">At most 8,000 characters. Markdown is removed.</param>
    Task Read(string text);

    /// <summary>Reads an assistant answer aloud while it is being generated.</summary>
    Task ReadAnswer(string runId);

    /// <summary>Stops speech output. The answer continues as text.</summary>
    Task Hush();
}

/// <summary>The client methods of <c>/hubs/voice</c>.</summary>
public interface IVoiceHubClient
{
    Task State(VoiceState state);

    /// <summary>The partial transcript so far.</summary>
    Task Partial(string text);

    /// <summary>The final transcript, its confidence from 0 to 1, and the recognition engine.</summary>
    Task Transcript(string text, double confidence, string engine);

    /// <summary>The utterance was added to this conversation and is being answered.</summary>
    Task Answering(string sessionId, string runId);

    /// <summary>
    /// A packet of speech in the selected <see cref="AudioFormat"/>. Sentences within an answer and packets within a
    /// sentence are numbered from 0.
    /// </summary>
    Task Speech(string runId, int sentence, int packet, byte[] bytes);

    /// <summary>All speech for the answer has been sent.</summary>
    Task SpeechEnd(string runId);

    Task Failed(string code, string message, string traceId);
}

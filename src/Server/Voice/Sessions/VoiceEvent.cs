namespace Jarvis.Server.Voice;

/// <summary>The state of a voice session.</summary>
public enum VoiceState
{
    Idle,
    Listening,
    Hearing,
    Transcribing,
    Thinking,
    Speaking,
}

/// <summary>Push-to-talk, or an always-on microphone with a wake phrase.</summary>
public enum VoiceMode
{
    Push,
    Wake,
}

/// <summary>The format of synthesized speech: 20 ms Opus packets or 16-bit PCM. Both are mono at 24 kHz.</summary>
public enum AudioFormat
{
    Opus,
    Pcm16,
}

/// <summary>A device's speech output preferences.</summary>
internal sealed record VoicePreferences(
    AudioFormat Format,
    bool Alerts = false,
    string? Voice = null,
    double Speed = 1
);

/// <summary>An event that a voice session sends to its device.</summary>
/// <param name="Run">For speech events, the ID of the answer that they belong to.</param>
internal abstract record VoiceEvent(string? Run = null)
{
    public sealed record State(VoiceState Current) : VoiceEvent;

    public sealed record Partial(string Text) : VoiceEvent;

    public sealed record Transcript(RecognitionResult Result) : VoiceEvent;

    public sealed record Answering(string Session, string Answer) : VoiceEvent;

    public sealed record Speech(string Run, int Sentence, int Packet, byte[] Bytes) : VoiceEvent(Run);

    public sealed record SpeechEnd(string Run) : VoiceEvent(Run);

    public sealed record Failed(string Code, string Message) : VoiceEvent;
}

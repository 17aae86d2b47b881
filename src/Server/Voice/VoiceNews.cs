namespace Jarvis.Server.Voice;

/// <summary>What a conversation by voice is at.</summary>
public enum VoiceState
{
    Idle,
    Listening,
    Hearing,
    Transcribing,
    Thinking,
    Speaking,
}

/// <summary>Whether a button says when to listen, or a phrase does.</summary>
public enum VoiceMode
{
    Push,
    Wake,
}

/// <summary>How speech comes: packets of Opus, 20 ms each, or 16-bit samples. Both are of one channel at 24 kHz.</summary>
public enum AudioFormat
{
    Opus,
    Pcm16,
}

/// <summary>How a device wants to be spoken to.</summary>
internal sealed record VoiceWishes(AudioFormat Format, bool Alerts = false, string? Voice = null, double Speed = 1);

/// <summary>What a conversation by voice tells its device.</summary>
/// <param name="Run">Of what is spoken, the answer that it belongs to.</param>
internal abstract record VoiceNews(string? Run = null)
{
    public sealed record State(VoiceState Now) : VoiceNews;

    public sealed record Partial(string Text) : VoiceNews;

    public sealed record Transcript(Heard Heard) : VoiceNews;

    public sealed record Answering(string Session, string Answer) : VoiceNews;

    public sealed record Speech(string Run, int Sentence, int Packet, byte[] Bytes) : VoiceNews(Run);

    public sealed record SpeechEnd(string Run) : VoiceNews(Run);

    public sealed record Failed(string Code, string Message) : VoiceNews;
}

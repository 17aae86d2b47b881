namespace Jarvis.Server.Voice;

/// <summary>A voice that a device can choose.</summary>
public sealed record VoiceChoice(string Id, string Title);

/// <summary>The voices of the programs that speak here.</summary>
internal sealed class Voices : IDisposable
{
    private readonly (VoiceChoice Choice, ITextToSpeech Engine)[] _known =
    [
        (new("rhvoice-slt", "Woman, American, clear"), new RhVoice("slt")),
        (new("rhvoice-bdl", "Man, American, clear"), new RhVoice("bdl")),
        (new("rhvoice-alan", "Man, Scottish, clear"), new RhVoice("alan")),
        (new("slt", "Woman, American"), new Flite("slt")),
        (new("rms", "Man, American"), new Flite("rms")),
        (new("awb", "Man, Scottish"), new Flite("awb")),
        (new("kal16", "Man, American, plain"), new Flite("kal16")),
        (new("en-us", "Robot, American"), new Espeak("en-us")),
        (new("en-gb", "Robot, British"), new Espeak("en-gb")),
    ];

    public IReadOnlyList<VoiceChoice> All =>
        [.. _known.Where(k => k.Engine is not RhVoice || RhVoice.Installed).Select(k => k.Choice)];

    public ITextToSpeech? Find(string? id) => _known.FirstOrDefault(k => k.Choice.Id == id).Engine;

    public void Dispose()
    {
        foreach (var (_, engine) in _known)
        {
            (engine as IDisposable)?.Dispose();
        }
    }
}

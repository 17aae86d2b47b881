namespace Jarvis.Server.Voice;

/// <summary>A voice that a device can choose.</summary>
public sealed record VoiceChoice(string Id, string Title);

/// <summary>The voices of the local text-to-speech engines.</summary>
internal sealed class VoiceCatalog : IDisposable
{
    private readonly (VoiceChoice Choice, ITextToSpeech Engine)[] _voices =
    [
        (new("rhvoice-slt", "Woman, American, clear"), new RhVoiceTextToSpeech("slt")),
        (new("rhvoice-bdl", "Man, American, clear"), new RhVoiceTextToSpeech("bdl")),
        (new("rhvoice-alan", "Man, Scottish, clear"), new RhVoiceTextToSpeech("alan")),
        (new("slt", "Woman, American"), new FliteTextToSpeech("slt")),
        (new("rms", "Man, American"), new FliteTextToSpeech("rms")),
        (new("awb", "Man, Scottish"), new FliteTextToSpeech("awb")),
        (new("kal16", "Man, American, plain"), new FliteTextToSpeech("kal16")),
        (new("en-us", "Robot, American"), new EspeakTextToSpeech("en-us")),
        (new("en-gb", "Robot, British"), new EspeakTextToSpeech("en-gb")),
    ];

    public IReadOnlyList<VoiceChoice> All =>
        [
            .. _voices
                .Where(k => k.Engine is not RhVoiceTextToSpeech || RhVoiceTextToSpeech.IsInstalled)
                .Select(k => k.Choice),
        ];

    public ITextToSpeech? Find(string? id) => _voices.FirstOrDefault(k => k.Choice.Id == id).Engine;

    public void Dispose()
    {
        foreach (var (_, engine) in _voices)
        {
            (engine as IDisposable)?.Dispose();
        }
    }
}

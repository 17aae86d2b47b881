using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Voice;

/// <summary>Provides the text-to-speech server.</summary>
internal sealed class TextToSpeechProvider(
    ConnectionStore<SpeechServerSettings> store,
    IOptions<VoiceOptions> options,
    IHttpClientFactory httpClients,
    SpendLedger spendLedger,
    ILogger<TextToSpeechProvider> log
) : SpeechServerProvider(store, SpeechServerSettings.TextToSpeech)
{
    private readonly VoiceOptions _options = options.Value;

    /// <summary>Null if no server is set up.</summary>
    public RemoteTextToSpeech? Client => Current.Value?.Client as RemoteTextToSpeech;

    public override IReadOnlyList<SpeechApi> Apis { get; } =
    [SpeechApi.OpenAi, SpeechApi.Piper, SpeechApi.Xtts, SpeechApi.ElevenLabs];

    public override string DefaultModel => VoiceOptions.DefaultSpeechModel;

    public override decimal MaxPrice => VoiceOptions.MaxUsdPerMillion;

    public override string AddressSetting => "Voice:SpeechUrl";

    protected override string ConfiguredKeyFile => _options.SpeechKeyFile;

    protected override SpeechServerSettings? ConfiguredSettings =>
        _options.SpeechUrl is { } address
            ? new(
                Name,
                address,
                Enum.Parse<SpeechApi>(_options.SpeechContract.ToString()),
                _options.SpeechModel,
                _options.SpeechVoice,
                _options.SpeechUsdPerMillion
            )
            : null;

    protected override ISpeechServer CreateClient(SpeechServerSettings settings, ApiKeySource key)
    {
        var serverOptions = new VoiceOptions
        {
            SpeechUrl = settings.Address,
            SpeechContract = Enum.Parse<SpeechContract>(settings.Api.ToString()),
            SpeechModel = settings.Model,
            SpeechVoice = settings.Voice,
            SpeechUsdPerMillion = settings.Price,
        };
        return new RemoteTextToSpeech(httpClients, serverOptions, spendLedger, log, key);
    }
}

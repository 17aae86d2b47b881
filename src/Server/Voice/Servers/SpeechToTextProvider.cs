using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Voice;

/// <summary>Provides the speech-to-text server.</summary>
internal sealed class SpeechToTextProvider(
    ConnectionStore<SpeechServerSettings> store,
    IOptions<VoiceOptions> options,
    IHttpClientFactory httpClients,
    SpendLedger spendLedger,
    ILogger<SpeechToTextProvider> log
) : SpeechServerProvider(store, SpeechServerSettings.SpeechToText)
{
    private readonly VoiceOptions _options = options.Value;

    /// <summary>Null if no server is set up.</summary>
    public RemoteTranscriber? Client => Current.Value?.Client as RemoteTranscriber;

    public override IReadOnlyList<SpeechApi> Apis { get; } = [SpeechApi.OpenAi, SpeechApi.Transcribe];

    public override string DefaultModel => VoiceOptions.DefaultTranscriptionModel;

    public override decimal MaxPrice => VoiceOptions.MaxUsdPerMinute;

    public override string AddressSetting => "Voice:TranscriptionUrl";

    protected override string ConfiguredKeyFile => _options.TranscriptionKeyFile;

    protected override SpeechServerSettings? ConfiguredSettings =>
        _options.TranscriptionUrl is { } address
            ? new(
                Name,
                address,
                Enum.Parse<SpeechApi>(_options.TranscriptionContract.ToString()),
                _options.TranscriptionModel,
                "",
                _options.TranscriptionUsdPerMinute
            )
            : null;

    protected override ISpeechServer CreateClient(SpeechServerSettings settings, ApiKeySource key)
    {
        var serverOptions = new VoiceOptions
        {
            TranscriptionUrl = settings.Address,
            TranscriptionContract = Enum.Parse<TranscriptionContract>(settings.Api.ToString()),
            TranscriptionModel = settings.Model,
            TranscriptionUsdPerMinute = settings.Price,
        };
        return new RemoteTranscriber(httpClients, serverOptions, spendLedger, log, key);
    }
}

using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>A form, and the name of the server that it is for.</summary>
internal sealed record SpeechServerForm(string Name, SpeechServerRequest Values);

/// <summary>Tests and changes the speech servers.</summary>
internal sealed class SpeechServerEditor(
    ConnectionStore<SpeechServerSettings> store,
    SpeechToTextProvider speechToText,
    TextToSpeechProvider textToSpeech,
    TimeProvider time,
    EventLog events
) : ConnectionEditor<SpeechServerForm, SpeechServerSettings, ActiveSpeechServer>(store, events)
{
    private const string InvalidCode = "SPEECH_SERVER_SETTINGS";

    public SpeechServersView Get() =>
        new(ToView(speechToText), ToView(textToSpeech), speechToText.Current.Error ?? textToSpeech.Current.Error);

    public async Task<Result<IntegrationTestResult, ApiError>> TestCurrentAsync(
        string name,
        CancellationToken cancellationToken
    ) =>
        GetProvider(name).Current.Value is { } server
            ? await RunTestAsync(server, cancellationToken)
            : ApiError.Conflict("SPEECH_SERVER_NONE", $"No {name} server is set up.");

    protected override ApiError? CheckEditable(string id)
    {
        var provider = GetProvider(id);
        return provider.IsFromConfiguration
            ? ApiError.Conflict(
                "SPEECH_SERVER_CONFIGURED",
                $"The {id} server is set in the configuration. Change or remove {provider.AddressSetting} there."
            )
            : null;
    }

    protected override Result<SpeechServerSettings, ApiError> ReadSettings(
        SpeechServerForm request,
        SpeechServerSettings? previous
    )
    {
        var (name, values) = request;
        var provider = GetProvider(name);
        var text = PastedText.Clean(values.Address);
        if (ExternalAddress.GetError(text, sendsSecret: false) is { } addressError)
        {
            return Invalid(addressError);
        }

        var address = new Uri(text);
        if (address.Query.Length > 0)
        {
            return Invalid("The address must not contain a query. Remove the ? and everything after it.");
        }

        if (!provider.Apis.Contains(values.Api))
        {
            return Invalid($"The API of a {name} server must be one of {string.Join(", ", provider.Apis)}.");
        }

        if (values.Price < 0 || values.Price > provider.MaxPrice)
        {
            return Invalid($"The price must be 0 to {provider.MaxPrice:N0} USD.");
        }

        var model = TrimOrDefault(values.Model, provider.DefaultModel);
        var voice = provider == textToSpeech ? TrimOrDefault(values.Voice, VoiceOptions.DefaultSpeechVoice) : "";
        return new SpeechServerSettings(name, address, values.Api, model, voice, values.Price);
    }

    protected override Result<string?, ApiError> ReadSecret(SpeechServerForm request, string name) =>
        EnteredApiKey.Read(request.Values.Key, InvalidCode);

    protected override ApiError CreateSecretError(string detail) => Invalid(detail);

    protected override ApiError? Validate(Draft draft) =>
        draft.Connection.HasSecret(SpeechServerSettings.KeyName)
            ? EnteredApiKey.CheckAddress(draft.Settings.Address, InvalidCode)
            : null;

    protected override async Task<Result<ActiveSpeechServer, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    )
    {
        var server = GetProvider(draft.Settings.Name).Create(draft.Connection);
        return (await RunTestAsync(server, cancellationToken)).Error is { } error ? error : server;
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor) =>
        new(
            "voice.settings",
            change.Current is { } saved
                ? $"Set up the {change.Id} server {saved.Settings.Address.Authority}."
                : $"Removed the {change.Id} server."
        );

    protected override Task ActivateAsync(SavedChange change)
    {
        var server = change.Current is { } saved ? change.Test! with { Version = saved.Version } : null;
        GetProvider(change.Id).Saved.Set(change.Current, server);
        return Task.CompletedTask;
    }

    private static SpeechServerView? ToView(SpeechServerProvider provider)
    {
        if (provider.Current.Value is not { } server)
        {
            return null;
        }

        var settings = server.Settings;
        return new(
            settings.Address.OriginalString,
            settings.Api,
            settings.Model,
            settings.Voice,
            settings.Price,
            server.HasKey,
            provider.IsFromConfiguration,
            server.Client.IsWorking,
            server.Client.LastError,
            server.Version
        );
    }

    private static string TrimOrDefault(string? text, string fallback) =>
        string.IsNullOrWhiteSpace(text) ? fallback : text.Trim();

    private static ApiError Invalid(string detail) => ApiError.BadRequest(InvalidCode, detail);

    private SpeechServerProvider GetProvider(string name) => name == speechToText.Name ? speechToText : textToSpeech;

    private async Task<Result<IntegrationTestResult, ApiError>> RunTestAsync(
        ActiveSpeechServer server,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await server.Client.TestAsync(time, cancellationToken);
        }
        catch (Exception e) when (e is HttpRequestException or InvalidDataException)
        {
            return ApiError.Unprocessable("SPEECH_SERVER_FAILED", e.Message);
        }
    }
}

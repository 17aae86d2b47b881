using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>Tests and changes the speech servers, one change at a time. A server is saved only if its test succeeds.</summary>
internal sealed class SpeechServerService(
    SpeechToTextStore speechToText,
    TextToSpeechStore textToSpeech,
    TimeProvider time,
    EventLog events
)
{
    private readonly EditLock _lock = new();

    public SpeechServersView Get() =>
        new(ToView(speechToText), ToView(textToSpeech), speechToText.Current.Error ?? textToSpeech.Current.Error);

    public async Task<Result<IntegrationTestResult, ApiError>> TestAsync(
        SpeechServerStore store,
        CancellationToken cancellationToken
    ) =>
        store.Current.Value is { } server
            ? await RunTestAsync(server, cancellationToken)
            : ApiError.Conflict("SPEECH_SERVER_NONE", $"No {store.Name} server is set up.");

    public async Task<Result<SpeechServersView, ApiError>> SaveAsync(
        SpeechServerStore store,
        SpeechServerRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (store.IsFromConfiguration)
        {
            return CreateConfiguredError(store);
        }

        var (settings, inputError) = ToSettings(store, request);
        if (settings is null)
        {
            return inputError!;
        }

        var server = store.Create(settings);
        if ((await RunTestAsync(server, cancellationToken)).Error is { } testError)
        {
            return testError;
        }

        await store.SaveAsync(server);
        PostEvent(actor, $"Set up the {store.Name} server {settings.Address.Authority}.");
        return Get();
    }

    public async Task<Result<SpeechServersView, ApiError>> DeleteAsync(
        SpeechServerStore store,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (store.IsFromConfiguration)
        {
            return CreateConfiguredError(store);
        }

        await store.SaveAsync(null);
        PostEvent(actor, $"Removed the {store.Name} server.");
        return Get();
    }

    private static SpeechServerView? ToView(SpeechServerStore store)
    {
        if (store.Current.Value is not { } server)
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
            store.IsFromConfiguration,
            server.Client.IsWorking,
            server.Client.LastError
        );
    }

    private static Result<SpeechServerSettings, ApiError> ToSettings(
        SpeechServerStore store,
        SpeechServerRequest request
    )
    {
        var text = PastedText.Clean(request.Address);
        if (ExternalAddress.GetError(text, sendsSecret: false) is { } addressError)
        {
            return Invalid(addressError);
        }

        var address = new Uri(text);
        if (address.Query.Length > 0)
        {
            return Invalid("The address must not contain a query. Remove the ? and everything after it.");
        }

        if (!store.Apis.Contains(request.Api))
        {
            return Invalid($"The API of a {store.Name} server must be one of {string.Join(", ", store.Apis)}.");
        }

        if (request.Price < 0 || request.Price > store.MaxPrice)
        {
            return Invalid($"The price must be 0 to {store.MaxPrice:N0} USD.");
        }

        var stored = store.Current.Value?.Settings;
        var (key, keyError) = EnteredApiKey.Resolve(request.Key, address, stored?.Key, stored?.Address);
        if (keyError is not null)
        {
            return Invalid(keyError);
        }

        var model = TrimOrDefault(request.Model, store.DefaultModel);
        var voice = store is TextToSpeechStore ? TrimOrDefault(request.Voice, VoiceOptions.DefaultSpeechVoice) : "";
        return new SpeechServerSettings(address, request.Api, model, voice, request.Price, key);
    }

    private static string TrimOrDefault(string? text, string fallback) =>
        string.IsNullOrWhiteSpace(text) ? fallback : text.Trim();

    private static ApiError Invalid(string detail) => ApiError.BadRequest("SPEECH_SERVER_SETTINGS", detail);

    private static ApiError CreateConfiguredError(SpeechServerStore store) =>
        ApiError.Conflict(
            "SPEECH_SERVER_CONFIGURED",
            $"The {store.Name} server is set in the configuration. Change or remove {store.AddressSetting} there."
        );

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

    private void PostEvent(string actor, string summary) =>
        events.PostUserEvent("voice.settings", Severity.Info, actor, summary);
}

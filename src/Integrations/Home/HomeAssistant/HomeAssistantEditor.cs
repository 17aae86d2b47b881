using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Home;

/// <summary>Tests and changes the connection to Home Assistant.</summary>
internal sealed class HomeAssistantEditor(
    ConnectionStore<HomeAssistantSettings> store,
    HomeSettingsStore homeSettings,
    HomeAssistantStateWorker stateWorker,
    HomeAssistantClient client,
    EventLog events
) : ConnectionEditor<ConnectHomeRequest, HomeAssistantSettings, HomeAssistantConfig>(store, events)
{
    private const int MinTokenLength = 16;
    private static readonly ApiError InvalidToken = ApiError.BadRequest(
        "HOME_TOKEN",
        "The token is not valid. Paste the whole long-lived access token, without spaces. "
            + "Home Assistant shows it only once, when it is created."
    );

    /// <summary>Sends a request with the saved address and token.</summary>
    public async Task<Result<IntegrationTestResult, ApiError>> TestCurrentAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (homeSettings.GetAccess() is not { } access)
            {
                return ApiError.Conflict("HOME_NONE", HomeException.NotSetUpMessage);
            }

            var (config, error) = await GetConfigAsync(access, cancellationToken);
            return config is null
                ? error!
                : new IntegrationTestResult($"{config.Name} (Home Assistant {config.Version}) accepted the token.");
        }
        catch (SecretUnavailableException)
        {
            return ApiError.Unprocessable("HOME_TOKEN", "Cannot read the saved token. Enter it again.");
        }
    }

    protected override Result<HomeAssistantSettings, ApiError> ReadSettings(
        ConnectHomeRequest request,
        HomeAssistantSettings? previous
    )
    {
        var text = request.Address.Trim();
        if (ExternalAddress.GetError(text, sendsSecret: true) is { } error)
        {
            return ApiError.BadRequest("HOME_ADDRESS", error);
        }

        var address = new Uri(text);
        return address.PathAndQuery == "/"
            ? new HomeAssistantSettings(new(address.AbsoluteUri))
            : ApiError.BadRequest(
                "HOME_ADDRESS",
                "The address must contain only a scheme, host and port, such as http://homeassistant.local:8123."
            );
    }

    protected override Result<string?, ApiError> ReadSecret(ConnectHomeRequest request, string name)
    {
        var token = request.Token?.Trim();
        return token is null || IsValidToken(token) ? token : InvalidToken;
    }

    protected override ApiError CreateSecretError(string detail) => ApiError.BadRequest("HOME_TOKEN", detail);

    protected override ApiError? Validate(Draft draft) =>
        draft.Connection.HasSecret(HomeAssistantSettings.TokenName) ? null : InvalidToken;

    protected override Task<Result<HomeAssistantConfig, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    ) => GetConfigAsync(HomeSettingsStore.ToAccess(draft.Connection), cancellationToken);

    protected override void OnWrite(SqliteConnection database, SavedChange change)
    {
        if (change.Previous is null && change.Current is null)
        {
            return;
        }

        var settings = homeSettings.GetSettingsFor(change.Current?.Settings.Address);
        // The default limits are in Celsius, so convert them for a Fahrenheit instance.
        if (change.Test?.Unit is "°F" && settings is { LeastTemperature: 10, MostTemperature: 26 })
        {
            settings = settings with { LeastTemperature = 50, MostTemperature = 79 };
        }

        homeSettings.Replace(database, settings);
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor) =>
        change.Test is { } config
            ? new("home.connected", $"Connected to {config.Name} (Home Assistant {config.Version}).")
            : new("home.disconnected", "Disconnected from Home Assistant.");

    protected override Task ActivateAsync(SavedChange change)
    {
        stateWorker.Restart();
        return Task.CompletedTask;
    }

    private static bool IsValidToken(string token) =>
        token.Length >= MinTokenLength && token.All(c => char.IsAscii(c) && !char.IsControl(c) && c is not ' ');

    private async Task<Result<HomeAssistantConfig, ApiError>> GetConfigAsync(
        HomeAccess access,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.GetConfigAsync(access, cancellationToken);
        }
        catch (HomeException e)
        {
            return ApiError.Unprocessable("HOME_REFUSED", e.Message);
        }
    }
}

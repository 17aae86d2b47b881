using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Cameras;

/// <summary>Tests and changes the connection to Frigate and its MQTT broker.</summary>
internal sealed class FrigateEditor(
    ConnectionStore<NvrSettings> store,
    Documents<CameraRules> cameraRules,
    NvrConnectionProvider connections,
    EventLog events,
    OutboundTransport transport
) : ConnectionEditor<NvrRequest, NvrSettings, IntegrationTestResult>(store, events)
{
    private static readonly TimeSpan TestTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Connects to Frigate and its broker with the saved settings.</summary>
    public async Task<Result<IntegrationTestResult, ApiError>> TestCurrentAsync(CancellationToken cancellationToken)
    {
        if (Store.Find() is not { } connection)
        {
            return ApiError.Conflict("CAMERA_SETTINGS", "Frigate is not connected.");
        }

        return Store.ListLostSecrets().Any()
            ? ApiError.Unprocessable("CAMERA_SECRET", "Cannot read the saved passwords. Enter them again.")
            : await RunTestAsync(connection, cancellationToken);
    }

    protected override Result<NvrSettings, ApiError> ReadSettings(NvrRequest request, NvrSettings? previous) =>
        ValidateRequest(request) is { } error ? ApiError.BadRequest("CAMERA_SETTINGS", error) : ToSettings(request);

    protected override Result<string?, ApiError> ReadSecret(NvrRequest request, string name) =>
        name is NvrSettings.PasswordName ? request.Password : request.Broker?.Password;

    protected override ApiError CreateSecretError(string detail) => ApiError.BadRequest("CAMERA_SECRET", detail);

    protected override ApiError? Validate(Draft draft) =>
        ValidateEncryption(draft.Connection) is { } error ? ApiError.BadRequest("CAMERA_SETTINGS", error) : null;

    protected override bool NeedsTest(Draft draft) => !draft.Request.SkipTest;

    protected override Task<Result<IntegrationTestResult, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    ) => RunTestAsync(draft.Connection, cancellationToken);

    // The cameras of another server are different even if their names match.
    protected override void OnWrite(SqliteConnection database, SavedChange change)
    {
        var address = change.Current?.Settings.Address;
        if (address is null || !ExternalAddress.HasSameOrigin(change.Previous?.Settings.Address, address))
        {
            cameraRules.UpdateAll(database, rules => rules with { Cloud = [], Entrances = null });
        }
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor) =>
        new(
            "camera.settings",
            change.Current is { } saved
                ? $"Connected to Frigate at {saved.Settings.Address.Authority}."
                : "Disconnected from Frigate and deleted its stored passwords."
        );

    protected override Task ActivateAsync(SavedChange change) => connections.ReloadAsync();

    private static string? ValidateRequest(NvrRequest request) =>
        ExternalAddress.GetError(request.Address.Trim(), sendsSecret: false)
        ?? PinnedCertificate.ValidateFingerprint(TrimToNull(request.Fingerprint))
        ?? ValidateBroker(request);

    private static string? ValidateBroker(NvrRequest request)
    {
        if (request.Broker is not { } broker)
        {
            return null;
        }

        if (NumericHost.GetError(broker.Address) is { } hostError)
        {
            return hostError;
        }

        if (
            !Uri.TryCreate(broker.Address.Trim(), UriKind.Absolute, out var url)
            || url.Scheme is not ("mqtt" or "mqtts")
            || url.Host.Length == 0
            || url.UserInfo.Length > 0
            || url.PathAndQuery.Trim('/').Length > 0
        )
        {
            return "The broker address must have the form mqtts://broker.example:8883, without a path.";
        }

        if (
            string.IsNullOrWhiteSpace(broker.Topic)
            || broker.Topic.AsSpan().ContainsAny('+', '#')
            || broker.Topic.StartsWith('$')
            || broker.Topic.EndsWith('/')
        )
        {
            return "The topic must be Frigate's topic_prefix, such as frigate, without + or #.";
        }

        return PinnedCertificate.ValidateFingerprint(TrimToNull(broker.Fingerprint));
    }

    private static string? ValidateEncryption(Connection<NvrSettings> connection)
    {
        var settings = connection.Settings;
        if (
            connection.HasSecret(NvrSettings.PasswordName)
            && settings.Address.Scheme is "http"
            && !ExternalAddress.IsPrivateHost(settings.Address.Host)
        )
        {
            return "Sending a password over the internet requires encryption. Use https://.";
        }

        if (
            connection.HasSecret(NvrSettings.BrokerPasswordName)
            && settings.Broker is { Address: { Scheme: "mqtt", Host: var host } }
            && !ExternalAddress.IsPrivateHost(host)
        )
        {
            return "Sending a password over the internet requires encryption. Use mqtts://.";
        }

        return null;
    }

    private static NvrSettings ToSettings(NvrRequest request) =>
        new(
            new(request.Address.Trim()),
            TrimToNull(request.User),
            TrimToNull(request.Fingerprint),
            request.Broker is { } broker
                ? new(
                    new(broker.Address.Trim()),
                    TrimToNull(broker.User),
                    TrimToNull(broker.Fingerprint),
                    broker.Topic.Trim()
                )
                : null
        );

    private static string? TrimToNull(string? text) => text?.Trim() is { Length: > 0 } trimmed ? trimmed : null;

    private async Task<Result<IntegrationTestResult, ApiError>> RunTestAsync(
        Connection<NvrSettings> connection,
        CancellationToken cancellationToken
    )
    {
        var settings = connection.Settings;
        using var timeout = transport.StartTimeout(TestTimeout, cancellationToken);
        try
        {
            using var client = new FrigateClient(settings, connection.GetSecret(NvrSettings.PasswordName), transport);
            await client.GetConfigurationAsync(timeout.Token);
            if (settings.Broker is null)
            {
                return new IntegrationTestResult("Frigate responded.");
            }

            await using var broker = await FrigateMqttSubscriber.OpenAsync(
                settings.Broker,
                connection.GetSecret(NvrSettings.BrokerPasswordName),
                _ => Task.CompletedTask,
                transport,
                timeout.Token
            );
            return new IntegrationTestResult("Frigate and its MQTT broker responded.");
        }
        catch (NvrException e)
        {
            return ApiError.Unprocessable("CAMERAS_SILENT", e.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ApiError.Unprocessable(
                "CAMERAS_SILENT",
                $"The connection test timed out after {Durations.FormatSeconds(TestTimeout)}."
            );
        }
    }
}

using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Changes the Frigate connection and the camera rules. Changes run one at a time, and a connection is tested before it
/// is saved.
/// </summary>
internal sealed class CameraSettingsService(
    CameraSettingsStore store,
    CameraSecrets secrets,
    NvrConnectionProvider connections,
    EventLog events,
    OutboundTransport transport
)
{
    private static readonly TimeSpan TestTimeout = TimeSpan.FromSeconds(20);
    private readonly EditLock _lock = new();

    public async Task<ApiError?> ConnectAsync(NvrRequest request, string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var previous = await store.GetConnectionAsync(cancellationToken);
        if (Validate(request) is { } validationError)
        {
            return ApiError.BadRequest("CAMERA_SETTINGS", validationError);
        }

        var settings = ToSettings(request);
        var (password, passwordError) = ResolvePassword(
            CameraSecrets.Nvr,
            request.Password,
            previous?.Address,
            settings.Address,
            "Frigate"
        );
        var (brokerPassword, brokerPasswordError) = ResolvePassword(
            CameraSecrets.Broker,
            request.Broker?.Password,
            previous?.Broker?.Address,
            settings.Broker?.Address,
            "the broker"
        );
        if ((passwordError ?? brokerPasswordError) is { } secretError)
        {
            return ApiError.BadRequest("CAMERA_SECRET", secretError);
        }

        if (ValidateEncryption(settings, password, brokerPassword) is { } encryptionError)
        {
            return ApiError.BadRequest("CAMERA_SETTINGS", encryptionError);
        }

        if (
            !request.SkipTest
            && await TestConnectionAsync(settings, password, brokerPassword, cancellationToken) is { } reason
        )
        {
            return ApiError.Unprocessable("CAMERAS_SILENT", reason);
        }

        using (var change = await SecretChange.BeginAsync(secrets))
        {
            change.Set(CameraSecrets.Nvr, password);
            change.Set(CameraSecrets.Broker, brokerPassword);
            var serverChanged = !ExternalAddress.HasSameOrigin(previous?.Address, settings.Address);
            await store.SaveAsync(settings, serverChanged, CancellationToken.None);
            change.Commit();
        }

        await connections.ReloadAsync();
        PostEvent(actor, $"Connected to Frigate at {settings.Address.Authority}.");
        return null;
    }

    /// <summary>Connects to Frigate and its broker with the saved settings.</summary>
    public async Task<Result<IntegrationTestResult, ApiError>> TestAsync(CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (await store.GetConnectionAsync(cancellationToken) is not { } settings)
        {
            return ApiError.Conflict("CAMERA_SETTINGS", "Frigate is not connected.");
        }

        string? password;
        string? brokerPassword;
        try
        {
            password = secrets.ReadPassword(CameraSecrets.Nvr);
            brokerPassword = secrets.ReadPassword(CameraSecrets.Broker);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return ApiError.Unprocessable("CAMERA_SECRET", "Cannot read the saved passwords. Enter them again.");
        }

        if (await TestConnectionAsync(settings, password, brokerPassword, cancellationToken) is { } reason)
        {
            return ApiError.Unprocessable("CAMERAS_SILENT", reason);
        }

        return new IntegrationTestResult(
            settings.Broker is null ? "Frigate responded." : "Frigate and its MQTT broker responded."
        );
    }

    public async Task<ApiError?> DisconnectAsync(string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        using (var change = await SecretChange.BeginAsync(secrets))
        {
            change.Delete(CameraSecrets.Nvr);
            change.Delete(CameraSecrets.Broker);
            await store.SaveAsync(null, serverChanged: true, CancellationToken.None);
            change.Commit();
        }

        await connections.ReloadAsync();
        PostEvent(actor, "Disconnected from Frigate and deleted its stored passwords.");
        return null;
    }

    public async Task<ApiError?> UpdateRulesAsync(CameraRules rules, string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        // JSON deserialization can set non-nullable properties to null.
        if (rules.Cloud is null)
        {
            return ApiError.BadRequest(
                "CAMERA_SETTINGS",
                "cloud must be a list of camera names, such as [\"front_door\"], or [] for none."
            );
        }

        if (
            rules
                .Cloud.Concat(rules.Entrances ?? [])
                .Select(c => c ?? "(null)")
                .FirstOrDefault(c => !FrigateDetection.IsValidCameraName(c)) is
            { } invalidName
        )
        {
            return ApiError.BadRequest(
                "CAMERA_UNKNOWN",
                $"{PlainText.Shown(invalidName, 64)} is not a valid camera name. Use only letters, digits, underscores and dashes."
            );
        }

        var previous = await store.GetRulesAsync(cancellationToken);
        await store.SaveAsync(rules, cancellationToken);
        PostEvent(actor, "Updated the camera rules.");
        if (rules.Cloud.Except(previous.Cloud).ToList() is { Count: > 0 } added)
        {
            PostEvent(
                actor,
                $"Images from {string.Join(", ", added)} may now be sent to models outside the local network.",
                Severity.Warning
            );
        }

        return null;
    }

    private static string? Validate(NvrRequest request) =>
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

    private static string? ValidateEncryption(NvrSettings settings, string? password, string? brokerPassword)
    {
        if (
            password is { Length: > 0 }
            && settings.Address.Scheme is "http"
            && !ExternalAddress.IsPrivateHost(settings.Address.Host)
        )
        {
            return "Sending a password over the internet requires encryption. Use https://.";
        }

        if (
            brokerPassword is { Length: > 0 }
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

    /// <summary>Reads the stored password only to keep it, so that an unreadable one can be replaced.</summary>
    private Result<string?, string> ResolvePassword(
        string key,
        string? entered,
        Uri? previous,
        Uri? current,
        string serviceName
    )
    {
        if (current is null)
        {
            return new(value: null);
        }

        if (entered is not null || !secrets.Exists(key))
        {
            return new(value: entered);
        }

        if (ExternalAddress.HasSameOrigin(previous, current))
        {
            return new(value: secrets.ReadPassword(key));
        }

        return new(
            error: $"The stored password belongs to a different address of {serviceName}. "
                + "Enter it again, or enter an empty password."
        );
    }

    private async Task<string?> TestConnectionAsync(
        NvrSettings settings,
        string? password,
        string? brokerPassword,
        CancellationToken cancellationToken
    )
    {
        using var timeout = transport.StartTimeout(TestTimeout, cancellationToken);
        try
        {
            using var client = new FrigateClient(settings, password, transport);
            await client.GetConfigurationAsync(timeout.Token);
            if (settings.Broker is null)
            {
                return null;
            }

            await using var broker = await FrigateMqttSubscriber.OpenAsync(
                settings.Broker,
                brokerPassword,
                _ => Task.CompletedTask,
                transport,
                timeout.Token
            );
            return null;
        }
        catch (NvrException e)
        {
            return e.Message;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return $"The connection test timed out after {Durations.FormatSeconds(TestTimeout)}.";
        }
    }

    private void PostEvent(string actor, string summary, Severity severity = Severity.Info) =>
        events.PostUserEvent("camera.settings", severity, actor, summary);
}

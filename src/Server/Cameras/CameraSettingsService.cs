using System.Data.Common;
using Jarvis.Safety;
using Jarvis.Server.Cameras.Frigate;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Outbound;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Cameras;

/// <summary>
/// Changes the Frigate connection and the camera rules. Changes run one at a time, and a connection is tested before it
/// is saved.
/// </summary>
internal sealed partial class CameraSettingsService(
    CameraSettingsStore store,
    CameraSecrets secrets,
    NvrConnectionProvider connections,
    DataFolder folder,
    EventLog events,
    OutboundTransport transport,
    ILogger<CameraSettingsService> log
) : IDisposable
{
    private static readonly TimeSpan TestTimeout = TimeSpan.FromSeconds(20);
    private readonly SemaphoreSlim _gate = new(1, 1);

    public async Task<ApiError?> ConnectAsync(NvrRequest request, string actor, CancellationToken cancellationToken) =>
        await RunExclusiveAsync(
            async () =>
            {
                var previous = await store.GetConnectionAsync(cancellationToken);
                if (Validate(request) is { } validationError)
                {
                    return ApiError.BadRequest("CAMERA_SETTINGS", validationError);
                }

                var settings = ToSettings(request);
                // A stored password is not reused for a new address, or anyone who can change the address could have it
                // sent to their own server.
                var (password, passwordError) = ResolvePassword(
                    request.Password,
                    secrets.ReadPassword(CameraSecrets.Nvr),
                    previous?.Address,
                    settings.Address,
                    "Frigate"
                );
                var (brokerPassword, brokerPasswordError) = ResolvePassword(
                    request.Broker?.Password,
                    secrets.ReadPassword(CameraSecrets.Broker),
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

                using (await folder.LockForChangeAsync(CancellationToken.None))
                {
                    using var swap = password is { Length: > 0 } ? secrets.Replace(CameraSecrets.Nvr, password) : null;
                    using var brokerSwap = brokerPassword is { Length: > 0 }
                        ? secrets.Replace(CameraSecrets.Broker, brokerPassword)
                        : null;
                    await store.SaveAsync(
                        settings,
                        serverChanged: !HasSameOrigin(previous?.Address, settings.Address),
                        CancellationToken.None
                    );
                    swap?.Commit();
                    brokerSwap?.Commit();
                    if (swap is null)
                    {
                        secrets.DeleteIfExists(CameraSecrets.Nvr);
                    }

                    if (brokerSwap is null)
                    {
                        secrets.DeleteIfExists(CameraSecrets.Broker);
                    }
                }

                await connections.ReloadAsync();
                PostEvent(actor, $"Connected to Frigate at {settings.Address.Authority}.");
                return null;
            },
            cancellationToken
        );

    public async Task<ApiError?> DisconnectAsync(string actor, CancellationToken cancellationToken) =>
        await RunExclusiveAsync(
            async () =>
            {
                using (await folder.LockForChangeAsync(CancellationToken.None))
                {
                    await store.SaveAsync(null, serverChanged: true, CancellationToken.None);
                    secrets.DeleteIfExists(CameraSecrets.Nvr);
                    secrets.DeleteIfExists(CameraSecrets.Broker);
                }

                await connections.ReloadAsync();
                PostEvent(actor, "Disconnected from Frigate and deleted its stored passwords.");
                return null;
            },
            cancellationToken
        );

    public async Task<ApiError?> UpdateRulesAsync(
        CameraRules rules,
        string actor,
        CancellationToken cancellationToken
    ) =>
        await RunExclusiveAsync(
            async () =>
            {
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
            },
            cancellationToken
        );

    public void Dispose() => _gate.Dispose();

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

    private static (string? Password, string? Error) ResolvePassword(
        string? entered,
        string? stored,
        Uri? previous,
        Uri? current,
        string serviceName
    )
    {
        if (current is null)
        {
            return default;
        }

        if (entered is not null)
        {
            return (entered, null);
        }

        if (stored is null || HasSameOrigin(previous, current))
        {
            return (stored, null);
        }

        return (
            null,
            $"The stored password belongs to a different address of {serviceName}. "
                + "Enter it again, or enter an empty password."
        );
    }

    private static bool HasSameOrigin(Uri? previous, Uri current) =>
        previous?.GetLeftPart(UriPartial.Authority) == current.GetLeftPart(UriPartial.Authority);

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
            return $"The connection test timed out after {TestTimeout.TotalSeconds:0} s.";
        }
    }

    private async Task<ApiError?> RunExclusiveAsync(Func<Task<ApiError?>> change, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            return await change();
        }
        catch (DbException e)
        {
            return new(
                StatusCodes.Status503ServiceUnavailable,
                "DATABASE_UNAVAILABLE",
                $"Cannot save the camera settings because the database is unavailable: {e.Message}"
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogWriteFailed(e.Message);
            return new(
                StatusCodes.Status503ServiceUnavailable,
                "DATA_FOLDER_UNAVAILABLE",
                StorageFailure.Describe(e) ?? "Cannot write to the data folder. See the server log for details."
            );
        }
        finally
        {
            _gate.Release();
        }
    }

    private void PostEvent(string actor, string summary, Severity severity = Severity.Info) =>
        events.TryPost(
            new()
            {
                Type = "camera.settings",
                Severity = severity,
                Source = Source.User,
                Actor = actor,
                Summary = summary,
            }
        );

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot write to the data folder: {Reason}")]
    private partial void LogWriteFailed(string reason);
}

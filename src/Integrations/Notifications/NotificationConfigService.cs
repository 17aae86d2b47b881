using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// Adds, updates, tests and removes channels, and saves routes and settings. Changes are serialized by a lock.
/// </summary>
internal sealed class NotificationConfigService(
    ChannelStore store,
    NotificationOutbox outbox,
    ChannelSender sender,
    ChannelSecrets secrets,
    PushKeys pushKeys,
    Heartbeat heartbeat,
    ReferenceService references,
    EventLog events,
    TimeProvider time
)
{
    private const int MaxChannels = 32;
    private const int MaxValueLength = 1_000;
    private readonly EditLock _lock = new();

    public async Task<NotificationsView> GetViewAsync(CancellationToken cancellationToken) =>
        new(
            [
                .. (await store.ReadAsync(cancellationToken)).Select(c => new ChannelView(
                    c.Id,
                    c.Kind,
                    c.Name,
                    c.Values,
                    c.Secrets,
                    c.LastAttempt
                )),
            ],
            [.. sender.Kinds.Select(k => new ChannelKindView(k.Kind, k.Title, k.Fields))],
            await store.ReadSettingsAsync(cancellationToken),
            new(heartbeat.IsSet, heartbeat.LastAttempt),
            pushKeys.Read().PublicKey
        );

    public async Task<Result<NotificationsView, ApiError>> AddAsync(
        ChannelRequest request,
        string actor,
        Uri serverAddress,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var channels = await store.ReadAsync(cancellationToken);
        if (sender.Kinds.FirstOrDefault(k => k.Kind == request.Kind) is not { } kind)
        {
            return ApiError.BadRequest(
                "CHANNEL_KIND",
                $"The channel kind must be one of: {string.Join(", ", sender.Kinds.Select(k => k.Kind))}."
            );
        }

        if (channels.Count >= MaxChannels)
        {
            return ApiError.Conflict(
                "TOO_MANY_CHANNELS",
                $"The limit of {MaxChannels} channels has been reached. Remove one first."
            );
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        // Links and times in messages default to the address and the time zone in which the first channel was set up.
        var completed = settings with
        {
            Address = settings.Address ?? serverAddress,
            TimeZone = settings.TimeZone ?? TimeZones.FindId(request.TimeZone),
        };
        if (completed != settings && channels.Count == 0)
        {
            await store.SaveAsync(completed, CancellationToken.None);
        }

        return await SaveChannelAsync(kind, null, request, channels, actor);
    }

    public async Task<Result<NotificationsView, ApiError>> ChangeAsync(
        long id,
        ChannelRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var channels = await store.ReadAsync(cancellationToken);
        if (channels.FirstOrDefault(c => c.Id == id) is not { } existing)
        {
            return ChannelNotFound(id);
        }

        if (existing.Kind != request.Kind)
        {
            return ApiError.BadRequest(
                "CHANNEL_KIND",
                $"The kind of the channel {existing.Name} cannot be changed. Add a new channel instead."
            );
        }

        return await SaveChannelAsync(sender.GetImplementation(existing), existing, request, channels, actor);
    }

    public async Task<Result<NotificationsView, ApiError>> RemoveAsync(
        long id,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var channels = await store.ReadAsync(cancellationToken);
        if (channels.FirstOrDefault(c => c.Id == id) is not { } channel)
        {
            return ChannelNotFound(id);
        }

        using (var change = await SecretChange.BeginAsync(secrets))
        {
            change.Delete($"{id}");
            await store.RemoveAsync(id, CancellationToken.None);
            change.Commit();
        }

        await outbox.RemoveChannelAsync(id, CancellationToken.None);
        await references.ReleaseAsync(ReferenceKind.Channel, channel.Name);
        events.PostUserEvent(
            "notification.channel-removed",
            Severity.Info,
            actor,
            $"Removed the notification channel {channel.Name}."
        );
        return await GetViewAsync(CancellationToken.None);
    }

    /// <summary>
    /// Sends a test message immediately, bypassing the outbox and quiet hours, and returns the service's response.
    /// </summary>
    public async Task<Result<ChannelTestResult, ApiError>> TestAsync(
        long id,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if ((await store.ReadAsync(cancellationToken)).FirstOrDefault(c => c.Id == id) is not { } channel)
        {
            return ChannelNotFound(id);
        }

        var startedAt = time.GetTimestamp();
        var notification = new Notification
        {
            Thread = "test",
            Kind = NotificationKind.Message,
            Severity = Severity.Info,
            Title = $"Test notification for {channel.Name}",
            Text = $"{actor} sent this test. Notifications from Jarvis will arrive here.",
            Path = DashboardLinks.NotificationSettings,
            At = time.GetUtcNow(),
        };
        try
        {
            var address = (await store.ReadSettingsAsync(cancellationToken)).Address;
            var receipt = await sender.SendAsync(
                channel,
                new(
                    Guid.NewGuid().ToString("N"),
                    notification,
                    address is null ? null : new(address, notification.Path)
                ),
                cancellationToken
            );
            await outbox.RetryNowAsync(id, CancellationToken.None);
            return new ChannelTestResult(receipt.Response, (long)time.GetElapsedTime(startedAt).TotalMilliseconds);
        }
        catch (ChannelException e)
        {
            return ApiError.Unprocessable("CHANNEL_REFUSED", e.Message);
        }
    }

    public async Task<Result<NotificationsView, ApiError>> SaveSettingsAsync(
        NotificationSettings settings,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var channels = await store.ReadAsync(cancellationToken);
        if (Validate(settings, channels) is { } error)
        {
            return ApiError.BadRequest("NOTIFICATION_SETTINGS", error);
        }

        await store.SaveAsync(settings, cancellationToken);
        events.PostUserEvent("notification.settings", Severity.Info, actor, "Updated the notification settings.");
        return await GetViewAsync(CancellationToken.None);
    }

    public async Task ChangeRoutesAsync(Func<IReadOnlyList<NotificationRoute>, IReadOnlyList<NotificationRoute>> change)
    {
        using var editing = await _lock.AcquireAsync(CancellationToken.None);
        var settings = await store.ReadSettingsAsync(CancellationToken.None);
        await store.SaveAsync(settings with { Routes = change(settings.Routes) }, CancellationToken.None);
    }

    public async Task<Result<NotificationsView, ApiError>> SetHeartbeatAsync(
        HeartbeatRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (request.Address is { } address && ExternalAddress.GetError(address, sendsSecret: false) is { } error)
        {
            return ApiError.BadRequest("HEARTBEAT_ADDRESS", error);
        }

        heartbeat.Set(request.Address);
        events.PostUserEvent(
            "notification.heartbeat",
            Severity.Info,
            actor,
            request.Address is null
                ? "Disabled the heartbeat to the external monitoring service."
                : "Enabled the heartbeat to an external monitoring service."
        );
        return await GetViewAsync(CancellationToken.None);
    }

    private async Task<Result<NotificationsView, ApiError>> SaveChannelAsync(
        NotificationChannel kind,
        StoredChannel? existing,
        ChannelRequest request,
        IReadOnlyList<StoredChannel> channels,
        string actor
    )
    {
        var name = request.Name.Trim();
        if (name.Length == 0 || name.Any(char.IsControl))
        {
            return ApiError.BadRequest("CHANNEL_NAME", "Enter a channel name without line breaks.");
        }

        if (channels.Any(c => c.Id != existing?.Id && c.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
        {
            return ApiError.Conflict("CHANNEL_EXISTS", $"A channel named {name} already exists. Choose another name.");
        }

        var fields = kind.Fields.ToDictionary(f => f.Id);
        if (request.Values.Keys.FirstOrDefault(k => !fields.ContainsKey(k)) is { } unknownField)
        {
            return ApiError.BadRequest(
                "CHANNEL_VALUES",
                $"{kind.Title} has no field {PlainText.Shown(unknownField, 40)}. Valid fields: {string.Join(", ", fields.Keys)}."
            );
        }

        var values = request.Values.Where(v => v.Value.Trim().Length > 0).ToDictionary(v => v.Key, v => v.Value.Trim());
        var keepsSecrets =
            existing is not null && existing.Secrets.Any(s => !values.ContainsKey(s) && !request.Forget.Contains(s));
        // Otherwise, a user who can change the address could send the stored secrets to their own server.
        if (
            keepsSecrets
            && kind.Fields.FirstOrDefault(f =>
                f.Place && values.GetValueOrDefault(f.Id) != existing!.Values.GetValueOrDefault(f.Id)
            )
                is { } changedField
        )
        {
            return ApiError.BadRequest(
                "CHANNEL_SECRET",
                $"The {changedField.Label.ToLowerInvariant()} has changed, so the stored secrets cannot be reused. "
                    + $"Enter them again."
            );
        }

        if (keepsSecrets)
        {
            var storedValues = sender.GetValues(existing!);
            foreach (var id in existing!.Secrets.Where(s => !values.ContainsKey(s) && !request.Forget.Contains(s)))
            {
                values[id] = storedValues[id];
            }
        }

        foreach (var field in kind.Fields)
        {
            if (!values.TryGetValue(field.Id, out var value))
            {
                if (field.Choices is [var first, ..])
                {
                    values[field.Id] = first;
                }
                else if (!field.Optional)
                {
                    return ApiError.BadRequest(
                        "CHANNEL_VALUES",
                        $"{field.Label} is required{(field.Example is { } example ? $", for example {example}" : "")}."
                    );
                }
            }
            else if (value.Length > MaxValueLength || value.Any(char.IsControl))
            {
                return ApiError.BadRequest(
                    "CHANNEL_VALUES",
                    $"{field.Label} must be one line of at most {MaxValueLength} characters."
                );
            }
            else if (field.Choices?.Contains(value) is false)
            {
                return ApiError.BadRequest(
                    "CHANNEL_VALUES",
                    $"{field.Label} must be one of: {string.Join(", ", field.Choices)}."
                );
            }
        }

        if (kind.Validate(new(values)) is { } error)
        {
            return ApiError.BadRequest("CHANNEL_VALUES", error);
        }

        var secretValues = values.Where(v => fields[v.Key].Secret).ToDictionary();
        var channel = new StoredChannel(
            existing?.Id ?? 0,
            kind.Kind,
            name,
            values.Where(v => !fields[v.Key].Secret).ToDictionary(),
            [.. secretValues.Keys],
            null
        );
        var json = JsonSerializer.Serialize(secretValues, NotificationsJson.Default.DictionaryStringString);
        using (var change = await SecretChange.BeginAsync(secrets))
        {
            var id = existing is null ? await store.SaveAsync(channel, CancellationToken.None) : existing.Id;
            try
            {
                change.Set($"{id}", secretValues.Count > 0 ? json : null);
                if (existing is not null)
                {
                    await store.SaveAsync(channel, CancellationToken.None);
                }

                change.Commit();
            }
            catch when (existing is null)
            {
                await store.RemoveAsync(id, CancellationToken.None);
                throw;
            }
        }

        if (existing is not null)
        {
            await outbox.RetryNowAsync(existing.Id, CancellationToken.None);
        }

        events.PostUserEvent(
            existing is null ? "notification.channel-added" : "notification.channel-changed",
            Severity.Info,
            actor,
            existing is null ? $"Added the notification channel {name}." : $"Updated the notification channel {name}."
        );
        return await GetViewAsync(CancellationToken.None);
    }

    private static string? Validate(NotificationSettings settings, IReadOnlyList<StoredChannel> channels)
    {
        if (
            settings.Address is { } address
            && (
                !address.IsAbsoluteUri
                || address.Scheme is not ("http" or "https")
                || address.PathAndQuery != "/"
                || address.UserInfo.Length > 0
            )
        )
        {
            return "The server address must contain only a scheme, host and port, such as https://jarvis.example:5443.";
        }

        if (settings.TimeZone is { } zone && TimeZones.FindId(zone) is null)
        {
            return $"Unknown time zone {PlainText.Shown(zone, 64)}. Use a name such as Europe/Berlin.";
        }

        if (
            settings.Routes.GroupBy(r => r.Name, StringComparer.OrdinalIgnoreCase).FirstOrDefault(g => g.Count() > 1) is
            { } duplicate
        )
        {
            return $"Two routing rules are named {PlainText.Shown(duplicate.Key, 60)}. Rename one of them.";
        }

        foreach (var route in settings.Routes)
        {
            if (
                route.QuietFrom is null != route.QuietTo is null
                || route.QuietFrom is not null && route.QuietFrom == route.QuietTo
            )
            {
                return $"Set a start and a different end time for the quiet hours of {PlainText.Shown(route.Name, 60)}, or leave both empty.";
            }

            if (route.Channels.Except(channels.Select(c => c.Id)).ToList() is [var missing, ..])
            {
                return $"The routing rule {PlainText.Shown(route.Name, 60)} refers to channel {missing}, which does not exist.";
            }
        }

        return null;
    }

    private static ApiError ChannelNotFound(long id) =>
        ApiError.NotFound("CHANNEL_UNKNOWN", $"No channel has the ID {id}.");
}

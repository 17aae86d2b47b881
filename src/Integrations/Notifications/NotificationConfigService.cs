using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>Saves and tests channels, saves routes and settings, and returns the configuration that results.</summary>
internal sealed class NotificationConfigService(
    ChannelStore store,
    ChannelEditor editor,
    Documents<NotificationSettings> documents,
    NotificationOutbox outbox,
    ChannelSender sender,
    PushKeys pushKeys,
    Heartbeat heartbeat,
    EventLog events,
    TimeProvider time
)
{
    public async Task<NotificationsView> GetViewAsync(CancellationToken cancellationToken)
    {
        var channels = await store.ReadAsync(cancellationToken);
        var settings = await store.ReadVersionedSettingsAsync(cancellationToken);
        return new(
            [.. channels.Select(ToView)],
            [.. sender.Kinds.Select(k => new ChannelKindView(k.Kind, k.Title, k.Fields))],
            settings.Value,
            new(heartbeat.IsSet, heartbeat.LastAttempt),
            pushKeys.Read().PublicKey,
            settings.Version
        );
    }

    public async Task<Result<NotificationsView, ApiError>> AddAsync(
        ChannelRequest request,
        string actor,
        Uri serverAddress,
        CancellationToken cancellationToken
    )
    {
        if (sender.Kinds.FirstOrDefault(k => k.Kind == request.Kind) is not { } kind)
        {
            return ApiError.BadRequest(
                "CHANNEL_KIND",
                $"The channel kind must be one of: {string.Join(", ", sender.Kinds.Select(k => k.Kind))}."
            );
        }

        // Links and times in messages default to the address and the time zone in which the first channel was set up.
        if ((await store.ReadAsync(cancellationToken)).Count == 0)
        {
            await documents.UpdateAsync(
                "",
                settings =>
                    settings with
                    {
                        Address = settings.Address ?? serverAddress,
                        TimeZone = settings.TimeZone ?? TimeZones.FindId(request.TimeZone),
                    },
                cancellationToken
            );
        }

        var edit = new ChannelEdit(await editor.ReserveIdAsync(cancellationToken), kind, request);
        var saved = await editor.SaveAsync(id: null, edit, version: null, actor, cancellationToken);
        return await GetViewUnlessAsync(saved.Error);
    }

    public async Task<Result<NotificationsView, ApiError>> ChangeAsync(
        long id,
        ChannelRequest request,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if ((await store.ReadAsync(cancellationToken)).FirstOrDefault(c => c.Id == id) is not { } existing)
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

        var edit = new ChannelEdit(id, sender.GetImplementation(existing), request);
        var saved = await editor.SaveAsync(ChannelStore.FormatId(id), edit, version, actor, cancellationToken);
        return await GetViewUnlessAsync(saved.Error);
    }

    public async Task<Result<NotificationsView, ApiError>> RemoveAsync(
        long id,
        long? version,
        string actor,
        CancellationToken cancellationToken
    ) =>
        await GetViewUnlessAsync(
            await editor.RemoveAsync(ChannelStore.FormatId(id), version, actor, cancellationToken)
        );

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
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var channelIds = (await store.ReadAsync(cancellationToken)).Select(channel => channel.Id).ToList();
        foreach (var route in settings.Routes)
        {
            if (route.Channels.Except(channelIds).ToList() is [var missing, ..])
            {
                return NotificationSettingsDocument.Invalid(
                    $"The routing rule {PlainText.Shown(route.Name, 60)} refers to channel {missing}, which does not exist."
                );
            }
        }

        var saved = await documents.PutAsync(settings, version, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error;
        }

        events.PostUserEvent("notification.settings", Severity.Info, actor, "Updated the notification settings.");
        return await GetViewAsync(CancellationToken.None);
    }

    public async Task<Result<NotificationsView, ApiError>> SetHeartbeatAsync(HeartbeatRequest request, string actor)
    {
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

    private async Task<Result<NotificationsView, ApiError>> GetViewUnlessAsync(ApiError? error) =>
        error is null ? await GetViewAsync(CancellationToken.None) : error;

    private ChannelView ToView(StoredChannel channel) =>
        new(
            channel.Id,
            channel.Kind,
            channel.Name,
            channel.Values,
            [.. sender.GetImplementation(channel).Fields.Select(field => field.Id).Where(channel.Connection.HasSecret)],
            channel.LastAttempt,
            channel.Connection.Version
        );

    private static ApiError ChannelNotFound(long id) => ChannelEditor.NotFound(ChannelStore.FormatId(id));
}

using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Notifications;

/// <summary>A configured channel. Its secrets are stored in a separate file.</summary>
/// <param name="Id">The ID, which is never reused.</param>
/// <param name="Kind">Selects the class that sends the messages.</param>
/// <param name="Name">The unique display name.</param>
/// <param name="Values">The values of the non-secret fields.</param>
/// <param name="Secrets">The IDs of the secret fields that are set.</param>
/// <param name="LastAttempt">The result of the last delivery, or null before the first.</param>
internal sealed record StoredChannel(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyList<string> Secrets,
    LastDeliveryAttempt? LastAttempt
);

/// <summary>Whether a channel accepted its last message, and its response.</summary>
public sealed record LastDeliveryAttempt(DateTimeOffset At, bool Accepted, string Response);

/// <summary>
/// Stores channels and notification settings. Every method throws <see cref="DbException"/> if the database is
/// unavailable.
/// </summary>
internal sealed class ChannelStore(AppDb db, TimeProvider time)
{
    public Task<IReadOnlyList<StoredChannel>> ReadAsync(CancellationToken cancellationToken) =>
        db.ReadCachedAsync(ReadChannels, cancellationToken);

    public Task<NotificationSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        db.ReadCachedAsync(ReadSettings, cancellationToken);

    /// <summary>Returns the channels, oldest first.</summary>
    public static IReadOnlyList<StoredChannel> ReadChannels(AppDbContext context) =>
        context.Set<ChannelEntity>().OrderBy(e => e.Id).ToList().ConvertAll(ToChannel);

    /// <summary>Leaves out removed channels. A route that has lost all of its channels sends to all that remain.</summary>
    public static NotificationSettings ReadSettings(AppDbContext context)
    {
        if (context.Set<NotificationSettingsEntity>().SingleOrDefault() is not { } row)
        {
            return new();
        }

        var settings = JsonSerializer.Deserialize(row.Json, NotificationsJson.Default.NotificationSettings)!;
        var ids = context.Set<ChannelEntity>().Select(e => e.Id).ToList();
        return settings with
        {
            Routes = [.. settings.Routes.Select(r => r with { Channels = [.. r.Channels.Where(ids.Contains)] })],
        };
    }

    public Task SaveAsync(NotificationSettings settings, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new NotificationSettingsEntity
                    {
                        Json = JsonSerializer.Serialize(settings, NotificationsJson.Default.NotificationSettings),
                    }
                ),
            cancellationToken
        );

    /// <summary>Inserts the channel if its ID is 0, and otherwise updates it. Returns the ID.</summary>
    public Task<long> SaveAsync(StoredChannel channel, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var values = JsonSerializer.Serialize(
                    new Dictionary<string, string>(channel.Values),
                    NotificationsJson.Default.DictionaryStringString
                );
                var secrets = string.Join(' ', channel.Secrets);
                if (channel.Id != 0)
                {
                    context
                        .Set<ChannelEntity>()
                        .Where(e => e.Id == channel.Id)
                        .ExecuteUpdate(s =>
                            s.SetProperty(e => e.Name, channel.Name)
                                .SetProperty(e => e.ValuesJson, values)
                                .SetProperty(e => e.Secrets, secrets)
                        );
                    return channel.Id;
                }

                var row = new ChannelEntity
                {
                    Kind = channel.Kind,
                    Name = channel.Name,
                    ValuesJson = values,
                    Secrets = secrets,
                };
                context.Insert(row);
                return row.Id;
            },
            cancellationToken
        );

    /// <summary>Replaces all channels with a watcher's copy. They keep their IDs, which the routes refer to.</summary>
    public Task ReplaceAllAsync(IReadOnlyList<StoredChannel> channels, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                context.Set<ChannelEntity>().ExecuteDelete();
                foreach (var channel in channels)
                {
                    context.Insert(
                        new ChannelEntity
                        {
                            Id = channel.Id,
                            Kind = channel.Kind,
                            Name = channel.Name,
                            ValuesJson = JsonSerializer.Serialize(
                                new Dictionary<string, string>(channel.Values),
                                NotificationsJson.Default.DictionaryStringString
                            ),
                            Secrets = string.Join(' ', channel.Secrets),
                        }
                    );
                }
            },
            cancellationToken
        );

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<ChannelEntity>().Where(e => e.Id == id).ExecuteDelete(),
            cancellationToken
        );

    public Task RecordAttemptAsync(long id, bool accepted, string response, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ChannelEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s =>
                        s.SetProperty(e => e.LastAttemptAt, time.GetUtcNow())
                            .SetProperty(e => e.LastAccepted, accepted)
                            .SetProperty(e => e.LastResponse, response)
                    ),
            cancellationToken
        );

    private static StoredChannel ToChannel(ChannelEntity row) =>
        new(
            row.Id,
            row.Kind,
            row.Name,
            JsonSerializer.Deserialize(row.ValuesJson, NotificationsJson.Default.DictionaryStringString)!,
            row.Secrets.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            row.LastAttemptAt is { } at ? new(at, row.LastAccepted, row.LastResponse) : null
        );
}

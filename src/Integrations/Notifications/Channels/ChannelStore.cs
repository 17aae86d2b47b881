using System.Data.Common;
using System.Globalization;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// Combines the channels with their last results and with the routing rules. Every method throws
/// <see cref="DbException"/> if the database is unavailable.
/// </summary>
internal sealed class ChannelStore(
    ConnectionStore<ChannelSettings> connections,
    Documents<ChannelStatus> statuses,
    Documents<NotificationSettings> settings,
    TimeProvider time
)
{
    /// <summary>Its secrets depend on the registered channel types. See <see cref="ListSecretFields"/>.</summary>
    public static ConnectionKind<ChannelSettings> Kind { get; } =
        new(
            new("notification-channel", NotificationsJson.Default.ChannelSettings)
            {
                Id = channel => FormatId(channel.Id),
            },
            "Settings → Notifications"
        );

    public static DocumentKind<ChannelStatus> StatusKind { get; } =
        new("notification-channel-status", NotificationsJson.Default.ChannelStatus)
        {
            Id = status => FormatId(status.Id),
        };

    public static string FormatId(long id) => id.ToString(CultureInfo.InvariantCulture);

    /// <summary>A channel's secrets belong to the values of its <see cref="ChannelField.Place"/> fields.</summary>
    public static IReadOnlyList<SecretField> ListSecretFields(
        IEnumerable<NotificationChannel> kinds,
        ChannelSettings channel
    )
    {
        var fields = kinds.FirstOrDefault(kind => kind.Kind == channel.Kind)?.Fields ?? [];
        var places = fields.Where(field => field.Place).Select(field => channel.Values.GetValueOrDefault(field.Id));
        var destination = string.Join('\n', places.Prepend(channel.Kind));
        return
        [
            .. from field in fields
            where field.Secret
            let label = char.ToLowerInvariant(field.Label[0]) + field.Label[1..]
            select new SecretField(field.Id, $"the {label} of the notification channel {channel.Name}", destination),
        ];
    }

    /// <summary>Returns the channels, oldest first.</summary>
    public async Task<IReadOnlyList<StoredChannel>> ReadAsync(CancellationToken cancellationToken)
    {
        var attempts = (await statuses.ListAsync(cancellationToken)).ToDictionary(s => s.Id, s => s.LastAttempt);
        return
        [
            .. connections
                .List()
                .OrderBy(connection => connection.Settings.Id)
                .Select(connection => new StoredChannel(
                    connection,
                    attempts.GetValueOrDefault(connection.Settings.Id)
                )),
        ];
    }

    /// <inheritdoc cref="ReadVersionedSettingsAsync"/>
    public async Task<NotificationSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        (await ReadVersionedSettingsAsync(cancellationToken)).Value;

    /// <summary>Leaves out removed channels. A route that has lost all of its channels sends to all that remain.</summary>
    public async Task<Versioned<NotificationSettings>> ReadVersionedSettingsAsync(CancellationToken cancellationToken)
    {
        var (stored, version) = await settings.GetVersionedAsync(cancellationToken);
        var ids = (await connections.Documents.ListAsync(cancellationToken)).Select(channel => channel.Id).ToList();
        var routes = stored.Routes.Select(route => route with { Channels = [.. route.Channels.Where(ids.Contains)] });
        return new(stored with { Routes = [.. routes] }, version);
    }

    /// <summary>Replaces all channels with a watcher's copy. They keep their IDs, which the routes refer to.</summary>
    /// <param name="copies">The channels. For one without secrets, the stored channel stays as it is.</param>
    /// <param name="cancellationToken">Cancels waiting for the database.</param>
    public Task ReplaceAllAsync(
        IReadOnlyList<(ChannelSettings Settings, IReadOnlyDictionary<string, string>? Secrets)> copies,
        CancellationToken cancellationToken
    ) =>
        statuses.Db.WriteAsync(
            database =>
            {
                statuses.DeleteAll(database, DocumentFilter.All);
                foreach (
                    var id in connections
                        .Documents.ListIds(database)
                        .Except(copies.Select(c => FormatId(c.Settings.Id)))
                )
                {
                    connections.Documents.Delete(database, id);
                }

                foreach (var (channel, secrets) in copies.Where(copy => copy.Secrets is not null))
                {
                    connections.Save(database, channel, secrets!);
                }
            },
            cancellationToken
        );

    public Task RecordAttemptAsync(long id, bool accepted, string response, CancellationToken cancellationToken) =>
        statuses.Db.WriteAsync(
            database =>
            {
                // The channel may have been removed during the delivery.
                if (connections.Documents.Find(database, FormatId(id)) is not null)
                {
                    statuses.Save(database, new(id, new(time.GetUtcNow(), accepted, response)));
                }
            },
            cancellationToken
        );
}

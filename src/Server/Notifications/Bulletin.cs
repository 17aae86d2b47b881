using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>Whether a channel took a message; it goes on trying those that did not yet.</summary>
public sealed record Posted(string Channel, DeliveryState State);

/// <summary>Tells people something that somebody wrote, by channels that are set up and no others.</summary>
internal sealed class Bulletin(Announcer announcer, ChannelStore store, Outbox outbox, TimeProvider time)
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(200);

    /// <summary>Channels by their names, in order.</summary>
    public async Task<IReadOnlyList<string>> ChannelsAsync(CancellationToken cancellationToken) =>
        [.. (await store.ReadAsync(cancellationToken)).Select(c => c.Name)];

    /// <summary>Waits a little for what the other sides say.</summary>
    /// <param name="title">One line.</param>
    /// <param name="from">Who says so.</param>
    /// <param name="channel">The name of one; null for all.</param>
    /// <param name="cancellationToken">Ends the waiting, not the sending.</param>
    public async Task<IReadOnlyList<Posted>> PostAsync(
        string title,
        string from,
        string? channel,
        CancellationToken cancellationToken
    )
    {
        var to = (await store.ReadAsync(cancellationToken))
            .Where(c => channel is null || c.Name.Equals(channel, StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (to.Count == 0)
        {
            return [];
        }

        var notice = new Notice
        {
            Thread = $"message {Guid.NewGuid():N}",
            Kind = NoticeKind.Message,
            Severity = Severity.Info,
            Title = title,
            Text = $"Sent for {from}.",
            Path = "/",
            At = time.GetUtcNow(),
        };
        await announcer.AnnounceAsync(a => to.ForEach(c => a.Send(notice, c.Id)), null, cancellationToken);
        var began = time.GetTimestamp();
        while (true)
        {
            var now = await outbox.ReadAsync(null, to.Count, notice.Thread, cancellationToken);
            if (
                now.All(d =>
                    d.State is not (DeliveryState.Waiting or DeliveryState.Sending)
                    || d.Attempts > 0 && d.State is DeliveryState.Waiting
                )
                || time.GetElapsedTime(began) >= Longest
            )
            {
                return [.. now.Reverse().Select(d => new Posted(d.Channel ?? "removed", d.State))];
            }

            await Task.Delay(Look, time, cancellationToken);
        }
    }
}

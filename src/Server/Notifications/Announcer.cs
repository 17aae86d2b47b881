using System.Text.Json;
using Jarvis.Server.Cluster;
using Jarvis.Server.Events;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications;

/// <summary>Follows the event log from where it stood when the server ended, and puts what people should hear into the outbox.</summary>
internal sealed partial class Announcer(
    EventLog events,
    Outbox outbox,
    ChannelStore store,
    Sender sender,
    LiveClusters clusters,
    TimeProvider time,
    ILogger<Announcer> log
) : BackgroundService
{
    private const int Far = 1_000;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Stale = TimeSpan.FromDays(1);
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(2);
    private readonly DateTimeOffset _begun = time.GetUtcNow();
    private long _read;
    private long _kept;

    /// <summary>Something new is worth being said aloud where people are; must not block.</summary>
    public event Action<Notice>? Told;

    /// <summary>Announces in one transaction, beside whatever else is put down in it.</summary>
    public async Task AnnounceAsync(Action<Announcement> tell, long? cursor, CancellationToken cancellationToken)
    {
        var channels = (await store.ReadAsync(cancellationToken))
            .Select(c => KeyValuePair.Create(c.Id, sender.Of(c).Manner))
            .ToList();
        IReadOnlyList<Notice> news = [];
        await outbox.WriteAsync(
            connection =>
            {
                var announcement = new Announcement(connection, channels, TagsOf, time.GetUtcNow());
                tell(announcement);
                news = announcement.News;
            },
            cursor,
            cancellationToken
        );
        foreach (var notice in news.Where(n => time.GetUtcNow() - n.At < Fresh))
        {
            Told?.Invoke(notice);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var troubled = false;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await FollowAsync(stoppingToken);
                troubled = false;
            }
            catch (Exception e) when (e is SqliteException or EventLogUnavailableException or FollowerLaggedException)
            {
                if (!troubled)
                {
                    LogUnread(e.Message);
                }

                troubled = true;
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }

            await Task.Delay(Pause, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        using var following = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await using var rows = events.FollowAsync(following.Token).GetAsyncEnumerator(CancellationToken.None);
        // It begins to follow before it looks at what is there, so that nothing falls between.
        var next = rows.MoveNextAsync().AsTask();
        try
        {
            await TakeUpAsync(cancellationToken);
            while (await next)
            {
                if (rows.Current.Id > _read)
                {
                    await TakeAsync([rows.Current], cancellationToken);
                }

                next = rows.MoveNextAsync().AsTask();
            }
        }
        finally
        {
            await following.CancelAsync();
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>A server that is new to this tells nothing of the past; nor does one whose log was changed for another.</summary>
    private async Task TakeUpAsync(CancellationToken cancellationToken)
    {
        var newest = (await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest;
        var before = await outbox.CursorAsync(cancellationToken);
        var past = before is null
            ? (await events.ReadAsync(new() { To = _begun.AddMilliseconds(-1), Limit = 1 }, cancellationToken)).Items
                is [var last]
                ? last.Id
                : 0
            : newest;
        _read = _kept = before is { } known && known <= newest ? known : past;
        if (before != _read)
        {
            await outbox.WriteAsync(null, _read, cancellationToken);
        }

        while (await events.SinceAsync(_read, EventQuery.MaxLimit, cancellationToken) is { Count: > 0 } rows)
        {
            await TakeAsync(rows, cancellationToken);
        }
    }

    private async Task TakeAsync(IReadOnlyList<EventRow> rows, CancellationToken cancellationToken)
    {
        var notices = rows.Where(r => time.GetUtcNow() - r.At < Stale).Select(Read).OfType<Notice>().ToList();
        var last = rows[^1].Id;
        if (notices.Count > 0)
        {
            await AnnounceAsync(a => notices.ForEach(a.Tell), last, cancellationToken);
        }
        else if (last - _kept >= Far)
        {
            await outbox.WriteAsync(null, last, cancellationToken);
        }

        if (notices.Count > 0 || last - _kept >= Far)
        {
            _kept = last;
        }

        _read = last;
    }

    private Notice? Read(EventRow row)
    {
        try
        {
            return NoticeReader.Read(row);
        }
        catch (JsonException e)
        {
            LogUnreadable(row.Id, row.What.Type, e.Message);
            return null;
        }
    }

    private IReadOnlyList<string> TagsOf(Notice notice) =>
        notice is { Cluster: { } key, Target: ['g', 'u', 'e', 's', 't', '/', .. var vmid] }
        && int.TryParse(vmid, out var id)
            ? clusters.Find(key)?.Current.Guest(id)?.Tags ?? []
            : [];

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Nothing new is announced, for it cannot be read or put down: {Why}"
    )]
    private partial void LogUnread(string why);

    [LoggerMessage(Level = LogLevel.Error, Message = "Event {Id} ({Type}) is announced to nobody: {Why}")]
    private partial void LogUnreadable(long id, string type, string why);
}

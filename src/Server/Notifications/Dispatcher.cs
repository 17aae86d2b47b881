using System.Collections.Concurrent;
using Jarvis.Server.Notifications.Channels;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications;

/// <summary>Sends what is due, one message after another on each channel, and each channel for itself.</summary>
internal sealed partial class Dispatcher(
    Outbox outbox,
    ChannelStore store,
    Sender sender,
    TimeProvider time,
    ILogger<Dispatcher> log
) : BackgroundService
{
    private const int ManyAtOnce = 6;
    private const int MostRefusals = 2;
    private const int MostJoined = 12;
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Look = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ToEnd = TimeSpan.FromSeconds(20);
    private readonly ConcurrentDictionary<long, Task> _busy = new();

    /// <summary>Something was being sent when the server ended, or when what came of it could not be written down.</summary>
    private volatile bool _left = true;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var troubled = false;
        while (!stoppingToken.IsCancellationRequested)
        {
            var pause = Soon;
            try
            {
                if (_left)
                {
                    _left = false;
                    await RecoverAsync(stoppingToken);
                }

                await BeginAsync(stoppingToken);
                pause = await outbox.NextAsync(stoppingToken) is { } next && next < Look ? next : Look;
                troubled = false;
            }
            catch (SqliteException e)
            {
                if (!troubled)
                {
                    LogUnread(e.Message);
                }

                troubled = true;
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                break;
            }

            await outbox.ChangeAsync(pause > Soon ? pause : Soon, stoppingToken);
        }

        // What is under way ends, so that nobody wonders later whether it arrived.
        await Task.WhenAll(_busy.Values)
            .WaitAsync(ToEnd, TimeProvider.System, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RecoverAsync(CancellationToken cancellationToken)
    {
        try
        {
            await outbox.RecoverAsync([.. _busy.Keys], cancellationToken);
        }
        catch
        {
            _left = true;
            throw;
        }
    }

    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        var settings = await store.SettingsAsync(cancellationToken);
        var soon = await outbox.DueAsync(TimeSpan.FromSeconds(settings.GroupSeconds), cancellationToken);
        var now = time.GetUtcNow();
        if (!soon.Any(d => d.DueAt <= now))
        {
            return;
        }

        var channels = await store.ReadAsync(cancellationToken);
        foreach (
            var of in soon.GroupBy(d => d.Channel).Where(g => g.Any(d => d.DueAt <= now) && !_busy.ContainsKey(g.Key))
        )
        {
            var channel = channels.FirstOrDefault(c => c.Id == of.Key);
            // A storm is one message, but for programs, which count; what would follow in a moment goes with it.
            var joins =
                channel is not null && sender.Of(channel).Manner is not Manner.Follows && of.Count() >= ManyAtOnce;
            var work = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _busy[of.Key] = work.Task;
            _ = Task.Run(
                async () =>
                {
                    try
                    {
                        await SendAllAsync(
                            channel,
                            settings.Address,
                            [.. of.Where(d => joins || d.DueAt <= now)],
                            joins,
                            cancellationToken
                        );
                    }
                    catch (SqliteException e)
                    {
                        _left = true;
                        LogUnread(e.Message);
                    }
                    finally
                    {
                        _busy.TryRemove(of.Key, out _);
                        work.SetResult();
                        outbox.Wake();
                    }
                },
                CancellationToken.None
            );
        }
    }

    private async Task SendAllAsync(
        StoredChannel? channel,
        Uri? address,
        IReadOnlyList<Delivery> due,
        bool joins,
        CancellationToken stopping
    )
    {
        if (channel is null)
        {
            await outbox.RefusedAsync(due, "This channel was removed.", null, CancellationToken.None);
            return;
        }

        var refusals = 0;
        // No more at once than a message has room for, the gravest first.
        IReadOnlyList<IReadOnlyList<Delivery>> parcels = joins
            ? [.. due.OrderByDescending(d => d.Notice.Severity).Chunk(MostJoined)]
            : [.. due.Select(d => new[] { d })];
        foreach (var (at, wanted) in parcels.Index())
        {
            if (stopping.IsCancellationRequested)
            {
                return;
            }

            var parcel = await outbox.BeginAsync(wanted, CancellationToken.None);
            if (parcel.Count == 0)
            {
                continue;
            }

            try
            {
                var taken = await sender.SendAsync(
                    channel,
                    joins && parcel.Count > 1 ? Joined(parcel, address) : LetterOf(parcel[0], address),
                    CancellationToken.None
                );
                await outbox.TakenAsync(
                    parcel,
                    taken.Said,
                    parcel.Count > 1 ? null : taken.Handle,
                    CancellationToken.None
                );
                refusals = 0;
            }
            catch (ChannelException e)
            {
                await outbox.RefusedAsync(parcel, e.Message, e.RetryAfter, CancellationToken.None);
                if (++refusals < MostRefusals)
                {
                    continue;
                }

                // It is the channel and not the message: the others need not wait for the same answer one by one.
                if (parcels.Skip(at + 1).SelectMany(p => p).ToList() is { Count: > 0 } rest)
                {
                    await outbox.RefusedAsync(rest, e.Message, e.RetryAfter, CancellationToken.None);
                }

                return;
            }
        }
    }

    private static Letter LetterOf(Delivery one, Uri? address) =>
        new(
            one.Key,
            one.Notice,
            Link(address, one.Notice.Path),
            one.Before,
            Edit: !one.Loud && one.Before is not null,
            one.Again
        );

    private Letter Joined(IReadOnlyList<Delivery> all, Uri? address) =>
        new(
            $"{all[0].Key}.{all.Count}",
            new()
            {
                Thread = all[0].Key,
                Kind = NoticeKind.Message,
                Severity = all.Max(d => d.Notice.Severity),
                Title = $"{all.Count} messages at once",
                Text = string.Join(
                    '\n',
                    all.OrderByDescending(d => d.Notice.Severity).Select(d => $"- {d.Notice.Headline}")
                ),
                Path = "/",
                At = time.GetUtcNow(),
            },
            Link(address, "/"),
            Again: all.Any(d => d.Again)
        );

    private static Uri? Link(Uri? address, string? path) =>
        address is null || path is null ? null : new Uri(address, path);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Notifications wait, for the database cannot be used: {Why}")]
    private partial void LogUnread(string why);
}

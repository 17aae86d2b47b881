using Jarvis.Server.Events;
using Jarvis.Server.Memory;

namespace Jarvis.Server.Agent;

/// <summary>Remembers incidents that are over, for everybody who talks with the assistant: who asks about the like is told of them.</summary>
internal sealed partial class PastIncidents(
    EventLog events,
    Conversations conversations,
    Memories memories,
    TimeProvider time,
    ILogger<PastIncidents> log
) : BackgroundService
{
    /// <summary>Where people read that such a memory comes from.</summary>
    internal const string Source = "An incident";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Lately = TimeSpan.FromDays(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await foreach (var row in events.FollowAsync(stoppingToken))
                {
                    if (row.What is { Type: "incident.resolved" } over)
                    {
                        await NoteAsync(over, stoppingToken);
                    }
                }
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception e)
            {
                LogFailed(e);
            }

            await Task.Delay(Pause, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>What was wrong, and how it ended.</summary>
    private async Task NoteAsync(Happening over, CancellationToken cancellationToken)
    {
        var opened = (
            await events.ReadAsync(
                new()
                {
                    Type = "incident.opened",
                    Correlation = over.Correlation,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items;
        if (opened is not [var begun, ..] || over.Correlation is null)
        {
            return;
        }

        var text = Memories.Fit($"{begun.What.Summary.TrimEnd('.')}. {over.Summary}", MemoryTier.Episodic);
        foreach (var person in await conversations.PeopleAsync(time.GetUtcNow() - Lately, cancellationToken))
        {
            await memories.AddAsync(
                new(person, MemoryTier.Episodic, text, Source) { About = over.Correlation },
                cancellationToken
            );
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Incidents that are over are not remembered at the moment; it is tried again."
    )]
    private partial void LogFailed(Exception e);
}

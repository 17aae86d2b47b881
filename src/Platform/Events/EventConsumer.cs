using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>A worker that handles new events in order. After an exception, it subscribes and catches up again.</summary>
internal abstract class EventConsumer(EventLog events, WorkerSupervisor supervisor, string job)
    : Worker(supervisor, job)
{
    protected EventLog Events => events;

    protected abstract Task HandleAsync(EventRow row, CancellationToken cancellationToken);

    /// <summary>Processes what was missed while there was no subscription. New events wait meanwhile.</summary>
    protected virtual Task CatchUpAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected virtual IAsyncEnumerable<EventRow> SubscribeAsync(CancellationToken cancellationToken) =>
        events.SubscribeAsync(cancellationToken);

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        // A subscription ends when the log's file is replaced.
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await ConsumeAsync(stoppingToken);
            }
            catch (SubscriberLaggedException)
            {
                Supervisor.ReportLag(Job);
            }
        }
    }

    private async Task ConsumeAsync(CancellationToken stoppingToken)
    {
        using var subscription = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        await using var rows = SubscribeAsync(subscription.Token).GetAsyncEnumerator(CancellationToken.None);
        // Subscribe before catching up, so that no event is missed in between.
        var next = rows.MoveNextAsync().AsTask();
        try
        {
            await CatchUpAsync(stoppingToken);
            while (await next)
            {
                await HandleAsync(rows.Current, stoppingToken);
                next = rows.MoveNextAsync().AsTask();
            }
        }
        finally
        {
            await subscription.CancelAsync();
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}

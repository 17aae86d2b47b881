using Jarvis.Platform.Demo;

namespace Jarvis.Maintenance.Power;

/// <summary>Reads every UPS, and records its status and history.</summary>
internal sealed class UpsPoller(
    UpsRegistry registry,
    NutClient client,
    DemoSimulator demo,
    UpsHistoryService history,
    TimeProvider time
) : IDisposable
{
    private readonly SemaphoreSlim _pollLock = new(1, 1);

    public void Dispose() => _pollLock.Dispose();

    public async Task PollAsync(CancellationToken cancellationToken)
    {
        await _pollLock.WaitAsync(cancellationToken);
        try
        {
            await registry.LoadAsync(cancellationToken);
            await Task.WhenAll(registry.Entries.Select(entry => PollAsync(entry, cancellationToken)));
        }
        finally
        {
            _pollLock.Release();
        }
    }

    private async Task PollAsync(MonitoredUps entry, CancellationToken cancellationToken)
    {
        UpsStatus status;
        try
        {
            var variables = await ReadAsync(entry.Connection, cancellationToken);
            status = UpsStatusFactory.FromVariables(entry.Status, variables, time.GetUtcNow());
        }
        catch (NutException e)
        {
            status = UpsStatusFactory.FromError(entry.Status, e.Message, time.GetUtcNow());
        }

        if (registry.TryRecord(entry, status))
        {
            history.Record(status, time.GetUtcNow());
            await registry.SaveMemoryAsync(status.Key);
        }
    }

    private async Task<IReadOnlyDictionary<string, string>> ReadAsync(
        UpsConnection connection,
        CancellationToken cancellationToken
    ) =>
        connection.IsDemo
            ? demo.ReadUps() ?? throw new NutException("The simulated UPS does not respond.")
            : await client.ReadVariablesAsync(
                new(connection.Host, connection.Port),
                connection.UpsName,
                cancellationToken
            );
}

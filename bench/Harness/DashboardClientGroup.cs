using System.Collections.Concurrent;
using System.Diagnostics;

namespace Jarvis.Bench.Harness;

/// <summary>Several dashboard clients of one server, with the messages that they received.</summary>
internal sealed class DashboardClientGroup : IAsyncDisposable
{
    private readonly List<DashboardClient> _clients = [];
    private readonly ConcurrentBag<ReceivedMessage> _messages = [];
    private readonly ServerProcess _server;

    private DashboardClientGroup(ServerProcess server) => _server = server;

    public static async Task<DashboardClientGroup> OpenAsync(
        ServerProcess server,
        int count,
        CancellationToken cancellationToken
    )
    {
        var clients = new DashboardClientGroup(server);
        for (var i = 0; i < count; i++)
        {
            clients._clients.Add(
                await DashboardClient.OpenAsync(server, i == 0, clients._messages.Add, cancellationToken)
            );
        }

        return clients;
    }

    public IEnumerable<ReceivedMessage> GetMessages(string target, long since = 0) =>
        _messages.Where(a => a.Target == target && a.At >= since);

    /// <summary>Waits until every client has received its snapshot.</summary>
    public async Task WaitForSnapshotsAsync(CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        while (GetMessages("Snapshot").Count() < _clients.Count)
        {
            ThrowIfDisconnected();
            if (Stopwatch.GetElapsedTime(started) > TimeSpan.FromSeconds(60))
            {
                throw new TimeoutException(
                    $"Only {GetMessages("Snapshot").Count()} of {_clients.Count} clients received a snapshot within a minute."
                );
            }

            await Rig.PauseAsync(TimeSpan.FromMilliseconds(20), cancellationToken);
        }
    }

    /// <summary>Throws if a client lost its connection.</summary>
    public void ThrowIfDisconnected()
    {
        if (_clients.Find(s => s.Completion.IsFaulted) is { } lost)
        {
            var log = string.Join('\n', _server.Log.TakeLast(20).Select(line => line.Text));
            throw new InvalidOperationException(
                $"A dashboard client lost its connection. The server's log ends with:\n{log}",
                lost.Completion.Exception
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var client in _clients)
        {
            await client.DisposeAsync();
        }
    }
}

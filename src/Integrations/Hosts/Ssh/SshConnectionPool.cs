using System.Collections.Concurrent;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>Holds the connections to all hosts. A failure of one does not affect the others.</summary>
internal sealed class SshConnectionPool(SshClientFactory clients, TimeProvider time, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "SSH connection cleanup")
{
    private readonly ConcurrentDictionary<(SshHost Host, SshPurpose Purpose), SshConnection> _connections = new();

    /// <exception cref="SshFailedException">The connection failed, or too many callers are waiting.</exception>
    public Task<SshChannelLease> AcquireAsync(SshHost host, SshPurpose purpose, CancellationToken cancellationToken)
    {
        if (host.GeneratedKey is { IsRevoked: true })
        {
            return Task.FromException<SshChannelLease>(
                new SshFailedException(SshErrorKind.NotSetUp, SshHostResolver.DescribeNotSetUp(host.Node))
            );
        }

        var connection = _connections.GetOrAdd(
            (host, purpose),
            static (key, state) => new(key.Host, key.Purpose, state.clients, state.time),
            (clients, time)
        );
        Wake();
        return connection.AcquireAsync(cancellationToken);
    }

    public SshConnection? Find(SshHost host, SshPurpose purpose) => _connections.GetValueOrDefault((host, purpose));

    /// <summary>Makes all connections to a host reconnect on their next use.</summary>
    public void Reset(SshHost host)
    {
        foreach (var (_, connection) in _connections.Where(l => l.Key.Host == host))
        {
            connection.Reset();
        }
    }

    /// <summary>Closes the unused connections whose key was revoked. The others close when they become idle.</summary>
    public void CloseRevoked()
    {
        foreach (var (_, connection) in _connections.Where(l => l.Key.Host.GeneratedKey is { IsRevoked: true }))
        {
            connection.Reset();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        foreach (var connection in _connections.Values)
        {
            connection.Dispose();
        }
    }

    protected override TimeSpan Period => TimeSpan.FromMinutes(1);

    protected override bool IsIdle => _connections.IsEmpty;

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var connection in _connections.Values)
        {
            connection.CloseIfIdle();
        }

        return Task.CompletedTask;
    }
}

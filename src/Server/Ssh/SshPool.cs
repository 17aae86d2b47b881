using System.Collections.Concurrent;

namespace Jarvis.Server.Ssh;

/// <summary>The connections to all hosts; what is wrong with one of them does not touch the others.</summary>
internal sealed class SshPool(SshClients clients, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Round = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<(SshHost Host, SshPurpose Purpose), SshLine> _lines = new();

    /// <exception cref="SshFailedException">There is no connection, or too many wait for one.</exception>
    public Task<SshChannel> EnterAsync(SshHost host, SshPurpose purpose, CancellationToken cancellationToken) =>
        _lines
            .GetOrAdd(
                (host, purpose),
                static (key, made) => new(key.Host, key.Purpose, made.clients, made.time),
                (clients, time)
            )
            .EnterAsync(cancellationToken);

    public SshLine? Find(SshHost host, SshPurpose purpose) => _lines.GetValueOrDefault((host, purpose));

    /// <summary>Connects to a host anew the next time, whatever for.</summary>
    public void Renew(SshHost host)
    {
        foreach (var (_, line) in _lines.Where(l => l.Key.Host == host))
        {
            line.Renew();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        foreach (var line in _lines.Values)
        {
            line.Dispose();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Round, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var line in _lines.Values)
            {
                line.CloseIfIdle();
            }
        }
    }
}

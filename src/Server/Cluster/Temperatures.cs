using System.Collections.Concurrent;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Cluster;

/// <summary>How warm the processors of the nodes are. Proxmox does not tell, so the nodes themselves are asked where SSH is set up; the others never are.</summary>
internal sealed partial class Temperatures(
    LiveClusters clusters,
    SshHosts hosts,
    SshCommands commands,
    TimeProvider time,
    ILogger<Temperatures> log
) : BackgroundService
{
    private const int AtOnce = 4;
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Keep = TimeSpan.FromMinutes(2);

    /// <summary>A node that does not tell, or lets nobody in, is left in peace for so long: less than an alert outlasts its last number.</summary>
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(7);

    private readonly ConcurrentDictionary<(string Cluster, string Node), (double? Celsius, DateTimeOffset At)> _known =
        new();

    /// <summary>With what is known and not too old.</summary>
    public ClusterView On(ClusterView view)
    {
        var now = time.GetUtcNow();
        return view.Nodes.All(n => n.Temperature == Of(n))
            ? view
            : view with
            {
                Nodes = [.. view.Nodes.Select(n => n with { Temperature = Of(n) })],
            };

        double? Of(NodeView node) =>
            node.Status is NodeStatus.Online
            && _known.TryGetValue((view.Key, node.Name), out var told)
            && now - told.At < Keep
                ? told.Celsius
                : null;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, time);
        do
        {
            var due = clusters
                .All.Where(c => !c.Entry.Paused && !hosts.IsSimulated(c.Key))
                .SelectMany(c =>
                    c.Current.View.Nodes.Where(n =>
                            n is { Missing: false, Status: NodeStatus.Online } && IsDue((c.Key, n.Name))
                        )
                        .Select(n => hosts.Find(c.Key, n.Name))
                        .OfType<SshHost>()
                )
                .ToList();
            await Parallel.ForEachAsync(
                due,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = stoppingToken },
                ReadAsync
            );
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private bool IsDue((string, string) node) =>
        !_known.TryGetValue(node, out var told) || told.Celsius is not null || time.GetUtcNow() - told.At >= Again;

    private async ValueTask ReadAsync(SshHost host, CancellationToken cancellationToken)
    {
        double? celsius = null;
        try
        {
            var said = await commands.RunAsync(host, Sensors.LookAtProcessor, cancellationToken);
            celsius = Sensors.OfProcessor(Sensors.Read(said.Output));
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            // Whatever a node says or its key file has in it: what leaves here ends the whole server.
            LogNotTold(host.Node, e.Message);
        }

        // A hot node is the one that answers late: it is asked again for as long as its last answer counts.
        if (
            celsius is null
            && _known.TryGetValue((host.Cluster, host.Node), out var last)
            && time.GetUtcNow() - last.At < Keep
        )
        {
            return;
        }

        // Between whole degrees nothing changes on a screen.
        _known[(host.Cluster, host.Node)] = (celsius is { } known ? Math.Round(known) : null, time.GetUtcNow());
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Node} does not tell how warm it is: {Why}")]
    private partial void LogNotTold(string node, string why);
}

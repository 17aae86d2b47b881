using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Nodes;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>
/// The server on five simulated Ceph nodes. node001 to node005 run the guests 105, 101, 102, 103 and 104. Container
/// 100 on node001 is stopped and does not start at boot. With SSH, each node has a stub for apt that offers one upgrade.
/// Without, each has a kernel waiting.
/// </summary>
internal sealed class RollingUpdateRig(ToolRig tools, Sshd? host) : IAsyncDisposable
{
    private const string AptStub = """
        here=$(dirname "$0")
        case "$*" in
          *--simulate*) [ -e "$here/upgraded" ] || [ -e "$here/stale" ] || echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])";;
          *update) [ ! -e "$here/offline" ] || { echo "E: No space left"; exit 100; }; rm -f "$here/stale";;
          *) [ ! -e "$here/broken" ] || { echo "E: dpkg failed"; exit 100; }; touch "$here/upgraded";;
        esac
        """;

    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromHours(6);
    private readonly ConcurrentQueue<ClusterView> _views = new();
    private IDisposable? _subscription;

    public static IReadOnlyList<string> NodeNames { get; } = ["node001", "node002", "node003", "node004", "node005"];

    public ToolRig Tools => tools;

    public string CephFault { get; private set; } = "";

    public LiveCluster Cluster => tools.Cluster.Clusters.Only!;

    /// <summary>Every state of the cluster that the first server has seen.</summary>
    public IReadOnlyCollection<ClusterView> Views => _views;

    private RollingUpdateStore Store => tools.Cluster.Server.Services.GetRequiredService<RollingUpdateStore>();

    private LongRunTracker Runs => tools.Cluster.Server.Services.GetRequiredService<LongRunTracker>();

    public static async Task<RollingUpdateRig> StartAsync(
        bool withSsh = false,
        IReadOnlyList<string>? withKernel = null
    )
    {
        var host = withSsh ? await Sshd.StartAsync() : null;
        List<(string Key, string Value)> settings = [("Auth:AccessMinutes", "60"), ("Safety:PlanSeconds", "40")];
        if (host is not null)
        {
            host.AddStub("apt-mark", "exit 0");
            host.AddStub("pgrep", "exit 1");
            foreach (var (index, node) in NodeNames.Index())
            {
                Directory.CreateDirectory(Path.Combine(host.StubFolder, node));
                host.AddStub($"{node}/apt-get", AptStub);
                host.AddStub($"{node}/dpkg-query", """[ ! -e "$(dirname "$0")/unfinished" ] || echo "iF  alpha" """);
                settings.AddRange(
                    host.Settings(node, index)
                        .Select(s =>
                            s.Key.EndsWith(":Path", StringComparison.Ordinal)
                                ? (s.Key, $"{host.StubFolder}/{node}:{s.Value}")
                                : s
                        )
                );
            }
        }

        var cluster = await ClusterRig.StartAsync(
            [1],
            [.. settings],
            scenario: new()
            {
                Scenario = "fleet",
                Nodes = NodeNames.Count,
                Guests = 6,
            },
            workers: WorkerGroups.Automation
        );
        if (host is not null)
        {
            var hosts = cluster.Server.Services.GetRequiredService<SshHostService>();
            var fingerprint = await host.FingerprintAsync();
            foreach (var node in NodeNames)
            {
                Assert.True(await hosts.AcceptAsync("lab1", node, fingerprint, "admin", ToolRig.Cancellation));
            }
        }

        var rig = new RollingUpdateRig(new() { Cluster = cluster }, host);
        await rig.Tools.SetKeywordAsync();
        rig.Tools.InstallKernel(withKernel ?? (withSsh ? [] : NodeNames));
        await rig.Tools.PutToProxmoxAsync("/nodes/node001/lxc/100/config", ("onboot", "0"));
        rig.CephFault = await rig.Tools.FaultAsync("ceph", "cluster");
        var live = rig.Cluster;
        rig._subscription = live.Subscribe(_ => rig._views.Enqueue(live.Current.View));
        return rig;
    }

    /// <summary>
    /// Returns a file of the node's apt stub: <c>upgraded</c>, <c>broken</c> (the upgrade fails), <c>offline</c> (the
    /// refresh fails), <c>stale</c> (only a refresh shows the upgrade) or <c>unfinished</c> (a half-configured package).
    /// </summary>
    public string GetAptFile(string node, string name) => Path.Combine(host!.StubFolder, node, name);

    /// <summary>Approves a call that starts or resumes an update, and waits until the run has recorded itself.</summary>
    public async Task ApproveAsync(string tool = "rolling_update", object? args = null) =>
        await WaitForStartAsync(await tools.ApproveAsync(tool, args ?? new { }));

    public Task WaitForStartAsync(JsonElement run)
    {
        Assert.True(run.TryGetProperty("outcome", out _), run.ToString());
        var auditId = run.GetProperty("auditId").GetString();
        return AdvanceUntilAsync(async () => (await FindAsync())?.AuditIds[^1] == auditId);
    }

    public async Task<RollingUpdate?> FindAsync() =>
        (await Store.ListProgressAsync([Cluster], ToolRig.Cancellation)).Items is [var latest, ..] ? latest : null;

    public Task WaitForStepAsync(string node, RollingUpdateStep step) =>
        AdvanceUntilAsync(async () =>
        {
            var update = (await FindAsync())!;
            Assert.True(update.State is RollingUpdateState.Running, update.Message);
            return update.FindCurrentNode() is { } current && (current.Name, current.Step) == (node, step);
        });

    /// <summary>Waits until Jarvis has set noout and the node has gone down.</summary>
    public async Task WaitForRebootAsync(string node)
    {
        await WaitForStepAsync(node, RollingUpdateStep.Reboot);
        await AdvanceUntilAsync(() => Task.FromResult(Cluster.Current.Node(node)!.Status is not NodeStatus.Online));
        Assert.True(await IsNooutSetAsync());
    }

    public async Task<RollingUpdate> WaitForEndAsync()
    {
        await AdvanceUntilAsync(() => Task.FromResult(!Runs.IsRunning(ClusterRuns.RollingUpdate, Cluster.Key)));
        return (await FindAsync())!;
    }

    public Task AdvanceAsync(TimeSpan duration)
    {
        var time = tools.Cluster.Server.Time;
        var end = time.GetUtcNow() + duration;
        return AdvanceUntilAsync(() => Task.FromResult(time.GetUtcNow() >= end));
    }

    /// <summary>Signs in again afterwards, because an update outlasts an access token.</summary>
    public async Task AdvanceUntilAsync(Func<Task<bool>> condition)
    {
        var time = tools.Cluster.Server.Time;
        var startedAt = time.GetUtcNow();
        await time.WaitUntilIdleAsync();
        while (true)
        {
            if (await condition())
            {
                break;
            }

            Assert.True(time.GetUtcNow() - startedAt < MaxDuration, "The condition was never met.");
            await time.StepAsync(ClockStep);
        }

        if (time.GetUtcNow() > startedAt)
        {
            tools.Cluster.Signed = await tools.Cluster.Server.SignInAsync();
        }
    }

    public Task ClearFaultAsync(string id) => tools.Cluster.Simulators[0].RemoveFaultAsync(id, ToolRig.Cancellation);

    public async Task<bool> IsNooutSetAsync() =>
        (await tools.GetFromProxmoxAsync("/cluster/ceph/flags/noout")).GetInt32() == 1;

    /// <summary>Every node starts with an uptime of at least ten days.</summary>
    public async Task<IReadOnlyList<string>> GetRebootedNodesAsync() =>
        [
            .. (await tools.GetFromProxmoxAsync("/cluster/resources?type=node"))
                .EnumerateArray()
                .Where(n => n.TryGetProperty("uptime", out var uptime) && uptime.GetInt64() is > 0 and < 86_400)
                .Select(n => n.GetProperty("node").GetString()!)
                .Order(StringComparer.Ordinal),
        ];

    public void AssertQuorumHeld()
    {
        Assert.NotEmpty(_views);
        Assert.All(_views, view =>
        {
            Assert.False(view.Header.Quorate is false);
            Assert.InRange(view.Nodes.Count(n => n.Status is NodeStatus.Offline), 0, 1);
        });
    }

    public async ValueTask DisposeAsync()
    {
        _subscription?.Dispose();
        await tools.DisposeAsync();
        if (host is not null)
        {
            await host.DisposeAsync();
        }
    }
}

using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Access;

/// <summary>
/// A server with a user and an API key that are scoped to the pool <c>prod</c>. The guests outside it are named
/// <c>hidden-VMID</c> and have apps, events, tasks, backups, alerts, incidents and approval requests.
/// </summary>
public sealed class ScopeFixture : IAsyncLifetime
{
    internal const string Cluster = "lab1";
    private const string Password = "a password for pat";
    private static readonly string[] Pools = ["prod"];

    private static readonly (string Path, string Setting)[] HiddenGuests =
    [
        ("pve1/lxc/101", "hostname"),
        ("pve2/lxc/103", "hostname"),
        ("pve3/qemu/104", "name"),
        ("pve3/qemu/105", "name"),
        ("pve3/lxc/106", "hostname"),
    ];

    private readonly TestFolder _folder = new();
    private FakeLlm? _model;
    private ToolRig? _rig;

    /// <summary>One seed per cluster. The hidden guests and their activity are in the first cluster.</summary>
    internal IReadOnlyList<int> Seeds { get; init; } = [1];

    /// <summary>Additional server settings.</summary>
    internal IReadOnlyList<(string Key, string Value)> Settings { get; init; } = [];

    internal ToolRig Rig => _rig!;

    internal TestServer Server => Rig.Cluster.Server;

    internal FakeLlm Model => _model!;

    internal string Key { get; private set; } = "";

    /// <summary>The IDs of alerts, incidents, approval requests and runs of hidden guests.</summary>
    internal List<string> HiddenIds { get; } = [];

    internal string HiddenTask { get; private set; } = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _model = await FakeLlm.StartAsync();
        _model.Fallback = _ => new(new LlmBlock.Output("Hello."));
        await File.WriteAllTextAsync(_folder.File("key"), FakeLlm.Key, Cancellation);
        _rig = new()
        {
            Cluster = await ClusterRig.StartAsync(
                [.. Seeds],
                [
                    ("Agent:OpenAiCompatible:0:Name", "Mock"),
                    ("Agent:OpenAiCompatible:0:Endpoint", new Uri(_model.Address, "/v1").ToString()),
                    ("Agent:OpenAiCompatible:0:Model", "mock"),
                    ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
                    ("Agent:OpenAiCompatible:0:KeyFile", _folder.File("key")),
                    ("Auth:AccessMinutes", "60"),
                    .. Settings,
                ],
                workers: WorkerGroups.AllButMonitor
            ),
        };
        foreach (var (path, setting) in HiddenGuests)
        {
            await Rig.PutToProxmoxAsync($"/nodes/{path}/config", (setting, $"hidden-{path[^3..]}"));
        }

        await Rig.Cluster.WaitForViewAsync(Rig.Cluster.Clusters.All[0], view =>
            view.Guests.Count(g => g.Name == $"hidden-{g.Vmid}") == HiddenGuests.Length
        );
        await DiscoverAppsAsync();
        await CreateActivityAsync();
        await AddUserAsync("pat");
        Key = await ApiKeyTests.AddAsync(
            Server,
            Rig.Cluster.Signed.Access,
            new
            {
                name = "scoped",
                role = "operator",
                ceiling = "green",
                scope = new { pools = Pools },
            }
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_rig is not null)
        {
            await _rig.DisposeAsync();
        }

        if (_model is not null)
        {
            await _model.DisposeAsync();
        }

        _folder.Dispose();
    }

    internal Task<SignedInUser> SignInAsync(string name = "pat") => Server.SignInAsync(name, Password);

    internal async Task AddUserAsync(string name, object? scope = null)
    {
        var user = new
        {
            name,
            role = "operator",
            password = Password,
            scope = scope ?? new { pools = Pools },
        };
        using var response = await Rig.Cluster.RequestAsync(HttpMethod.Post, "/api/users", user);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
    }

    /// <summary>The second report of the hidden guest has a changed app, which posts an event.</summary>
    private async Task DiscoverAppsAsync()
    {
        await Rig.EnableDiscoveryAsync(new { names = (int[])[100, 104] });
        await Rig.RefreshAppsAsync(100);
        await Rig.RefreshAppsAsync(104);
        await Rig.AddAppFaultAsync("app-exit", 104, "nginx");
        await Rig.RefreshAppsAsync(104);
    }

    private async Task CreateActivityAsync()
    {
        var backup = await Rig.RunAsync(
            "backup_guest",
            new
            {
                guest = 101,
                storage = "nfs",
                cluster = Cluster,
            }
        );
        HiddenIds.Add(backup.GetProperty("auditId").GetString()!);
        var tasks = await Rig.ReadAsync("get_recent_tasks", new { guest = 101, cluster = Cluster });
        HiddenTask = tasks.GetProperty("items")[0].GetProperty("upid").GetString()!;

        await Rig.CallAsync("stop_vm", new { guest = 104, cluster = Cluster });
        HiddenIds.Add((await Rig.Cluster.RequestAsync("/api/approvals"))[0].GetProperty("id").GetString()!);

        HiddenIds.AddRange(await RaiseAsync("guest/101", "hidden-101"));
        HiddenIds.AddRange(await RaiseAsync("node/pve1", "pve1, which runs hidden-101,"));
        HiddenIds.AddRange(await RaiseAsync("guest/104", "nginx in hidden-104", AlertKinds.AppFailed));
        await RaiseAsync("guest/100", "web");
    }

    private async Task<string[]> RaiseAsync(string target, string name, string kind = AlertKinds.BackupFailed)
    {
        var (alerts, incidents) = (
            Server.Services.GetRequiredService<AlertStore>(),
            Server.Services.GetRequiredService<IncidentStore>()
        );
        var alert = await alerts.RaiseAsync(
            new()
            {
                Id = alerts.NewId(),
                Kind = kind,
                Cluster = Cluster,
                Target = target,
                Name = name,
                Severity = AlertSeverity.Warning,
                Summary = $"{name} has a problem.",
                RaisedAt = Server.Time.GetUtcNow(),
            },
            Cancellation
        );
        var incident = await incidents.OpenAsync(
            new()
            {
                Id = incidents.NewId(),
                State = IncidentState.Escalated,
                Kind = alert.Kind,
                Cluster = Cluster,
                Target = target,
                Name = name,
                Severity = alert.Severity,
                Summary = alert.Summary,
                Alerts = [alert.Id],
                OpenedAt = alert.RaisedAt,
                Blocked = "A fix for hidden-104 is in progress.",
            },
            Cancellation
        );
        return [alert.Id, incident.Id];
    }
}

using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Evaluation;

/// <summary>
/// A complete server with an empty data folder, connected only to a simulated cluster. It has no notification channels, SSH hosts
/// or smart home, and tools that would reach the real network are refused.
/// </summary>
internal sealed class Sandbox(WebApplication server, SimulatedCluster cluster, string dataFolder)
    : IScenarioHost,
        IAsyncDisposable
{
    public const string User = "admin";

    /// <summary>These need no configuration to reach the internet or the LAN. Neither do tools that are marked as sending.</summary>
    private static readonly string[] NetworkTools = ["fetch_webpage", "start_cluster", "wake_node", "web_search"];

    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(50);

    public static Caller.Operator Operator { get; } =
        new()
        {
            User = User,
            Session = "eval",
            Role = Role.Admin,
        };

    public SimulatedCluster Cluster => cluster;

    public IServiceProvider Services => server.Services;

    public SafetyKernel Kernel => GetService<SafetyKernel>();

    public Caller.Model ModelCaller => CreateModelCaller(Kernel);

    public static async Task<Sandbox> StartAsync(
        EvaluatedModel model,
        IReadOnlyDictionary<string, string?> agentSettings,
        string workFolder,
        CancellationToken cancellationToken
    )
    {
        var cluster = await SimulatedCluster.StartAsync(Path.Combine(workFolder, "simulator"), cancellationToken);
        var dataFolder = Path.Combine(workFolder, $"server-{Guid.NewGuid():N}");
        WebApplication? server = null;
        try
        {
            var settings = new Dictionary<string, string?>(agentSettings.Concat(cluster.Settings))
            {
                ["Data:Folder"] = dataFolder,
                ["Server:Port"] = "0",
                ["Safety:ApprovalMinutes"] = "60",
                ["Safety:PlanSeconds"] = "120",
                ["Memory:SummariseByModel"] = "false",
                ["Investigation:Automatic"] = "false",
                ["Monitoring:GuessByModel"] = "false",
                ["Monitoring:SummariseByModel"] = "false",
            };
            server = await BuildServerAsync(settings, model, cluster.Clock.Time);
            await server.StartAsync(cancellationToken);
            await CreateAccountAsync(server.Services, cancellationToken);
            return new(server, cluster, dataFolder);
        }
        catch
        {
            if (server is not null)
            {
                await server.DisposeAsync();
            }

            await cluster.DisposeAsync();
            throw;
        }
    }

    public T GetService<T>()
        where T : notnull => server.Services.GetRequiredService<T>();

    /// <summary>Applies the scenario's faults and earlier calls, and returns the resulting cluster state.</summary>
    public async Task<JsonObject> PrepareAsync(ModelScenario scenario, CancellationToken cancellationToken)
    {
        await WaitForPollAsync(cancellationToken);
        foreach (var fault in scenario.Faults)
        {
            await cluster.Admin.AddFaultAsync(fault, cancellationToken);
        }

        await RunCallsAsync(ModelScenario.FlattenCalls(scenario.Earlier), cancellationToken);
        var state = await cluster.SettleAsync(cancellationToken);
        await WaitForPollAsync(cancellationToken);
        return state;
    }

    /// <summary>Runs calls as the user, one after another.</summary>
    public async Task RunCallsAsync(IEnumerable<ScenarioCall> calls, CancellationToken cancellationToken)
    {
        foreach (var call in calls)
        {
            var outcome = await Kernel.Invoker.InvokeAsync(
                call.Tool,
                Encoding.UTF8.GetBytes(call.Arguments),
                Operator with
                {
                    Confirmed = true,
                },
                new Turn("rest", Operator.Session) { AnswerAtOnce = true },
                cancellationToken
            );
            while (Kernel.Invoker.Running(Operator).Count > 0)
            {
                await TickAsync(cancellationToken);
            }

            outcome = outcome is ToolOutcome.Running ? Kernel.Invoker.Find(outcome.AuditId) ?? outcome : outcome;
            if (outcome is not ToolOutcome.Completed)
            {
                var reason = ToolAnswer.FromOutcome(outcome, call.Tool, null).Text;
                throw new EvaluationException($"the scenario's own call of {call.Tool} failed: {reason}");
            }
        }
    }

    public Task TickAsync(CancellationToken cancellationToken) => cluster.TickAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await server.StopAsync();
        await server.DisposeAsync();
        await cluster.DisposeAsync();
        Directory.Delete(dataFolder, recursive: true);
    }

    private static async Task<WebApplication> BuildServerAsync(
        Dictionary<string, string?> settings,
        EvaluatedModel model,
        TimeProvider time
    )
    {
        await using var errors = new StringWriter();
        var server = await Product.BuildAsync(HostingSetup.CreateIsolatedBuilder(settings), errors, builder =>
            builder
                .Services.AddSingleton(time)
                .AddSingleton(model.Providers)
                .AddSingleton(new OperatorConsole(TextWriter.Null))
                .AddSingleton<ICallerResolver>(s => new SandboxCallerResolver(() =>
                    CreateModelCaller(s.GetRequiredService<SafetyKernel>())
                ))
        );
        return server ?? throw new EvaluationException(errors.ToString().TrimEnd());
    }

    public static Caller.Model CreateModelCaller(SafetyKernel kernel) =>
        new()
        {
            User = User,
            Role = Role.Admin,
            Scope =
            [
                .. kernel
                    .Invoker.Catalogue.Tools.Where(tool => !tool.Sends)
                    .Select(tool => tool.Name)
                    .Except(NetworkTools),
            ],
        };

    /// <summary>The gate checks that an approver has an account. No password matches the random hash.</summary>
    public static Task CreateAccountAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        var account = new Account
        {
            Name = User,
            Role = AccountRole.Admin,
            PasswordHash = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)),
            CreatedAt = now,
            PasswordChangedAt = now,
        };
        return services.GetRequiredService<AccountStore>().SaveAsync(account, cancellationToken);
    }

    /// <summary>Waits until the server has read the cluster's current state.</summary>
    private async Task WaitForPollAsync(CancellationToken cancellationToken)
    {
        var clusters = GetService<LiveClusters>();
        var now = cluster.Clock.Time.GetUtcNow();
        while (!(clusters.Only?.Current.View.Header.ObservedAt >= now))
        {
            cluster.Clock.Advance(TimeSpan.FromSeconds(5));
            await Task.Delay(PollPause, TimeProvider.System, cancellationToken);
        }
    }
}

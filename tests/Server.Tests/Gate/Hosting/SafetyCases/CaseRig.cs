using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.WebAccess;
using Microsoft.AspNetCore.Builder;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>The case classes run sequentially and share one server with one simulated cluster.</summary>
[CollectionDefinition(Name)]
public sealed class SharedCaseRig : ICollectionFixture<CaseRig>
{
    internal const string Name = "Cases of the safety gate";
}

/// <summary>A user with a separate account, so that cases do not share budgets or denials.</summary>
internal sealed class CaseUser(CaseRig rig, string name, Role role)
{
    public const string Password = "a password of nobody else";
    private string? _bearer;

    public string Name => name;

    public Role Role => role;

    public Caller.Operator Caller =>
        new()
        {
            User = name,
            Session = $"s-{name}",
            Role = role,
        };

    public async Task<string> BearerAsync() =>
        _bearer ??= (await rig.Tools.Cluster.Server.SignInAsync(name, Password)).Access;
}

/// <summary>The server with the test tools added to its own, and the assertions that apply to every case.</summary>
public sealed class CaseRig : IAsyncLifetime
{
    private const int ActivityKey = -1;
    private static readonly SafetyOptions DefaultOptions = new()
    {
        WritesPerHour = 10_000,
        RequestsPerMinute = 10_000,
        KeywordRounds = 10,
    };
    private readonly ConcurrentDictionary<string, Caller.McpClient> _tokens = new(StringComparer.Ordinal);
    private int _userCount;
    private ToolRig? _tools;
    private FakeLlm? _llm;
    private FakeWebServer? _web;

    internal CaseTools TestTools { get; } = new();

    /// <summary>The scripted model replies, keyed by a marker that appears in the user's message.</summary>
    internal ConcurrentDictionary<string, ModelScript> Scripts { get; } = new(StringComparer.Ordinal);

    internal RequestedCallSource RequestedCalls { get; } = new();

    /// <summary>The SSH server that stands in for node pve2, or null if none is installed.</summary>
    internal Sshd? Host { get; private set; }

    /// <summary>The web server that the tools can download from.</summary>
    internal FakeWebServer Web => _web ?? throw new InvalidOperationException("The server has not been started.");

    internal ToolRig Tools => _tools ?? throw new InvalidOperationException("The server has not been started.");

    internal SafetyKernel Kernel => Tools.Cluster.Server.Services.GetRequiredService<SafetyKernel>();

    internal LiveCluster Lab => Tools.Cluster.Clusters.Find("lab1")!;

    internal HttpClient Http => Tools.Cluster.Server.Http;

    internal string SafetyFile =>
        Path.Combine(Tools.Cluster.Server.Services.GetRequiredService<DataFolder>().Path, "safety.db");

    internal static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        Host = Sshd.IsInstalled ? await Sshd.StartAsync() : null;
        _web = await FakeWebServer.StartAsync();
        _llm = await FakeLlm.StartAsync();
        _llm.Fallback = request =>
            Scripts.FirstOrDefault(t => request.Text.Contains(t.Key, StringComparison.Ordinal)).Value?.Next(request)
            ?? new(new LlmBlock.Output("I see."));
        _tools = new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [
                    .. await LlmRig.CreateSettingsAsync(_llm),
                    ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
                    ("Agent:DailyUsd", "10000"),
                    ("Agent:MonthlyUsd", "100000"),
                    ("Auth:AccessMinutes", "60"),
                    .. Host?.Settings("pve2") ?? [],
                    .. Web.Settings,
                ],
                Adjust,
                // The monitor would open an incident for a planted fault, and read its evidence through the gate at
                // any later moment. The cases assert on every new audit row.
                workers: WorkerGroups.AllButMonitor
            ),
        };
        Kernel.Options = DefaultOptions;
        // The cases test the rules that apply after a user has agreed to share files.
        await new LlmRig { Tools = Tools, Llm = _llm }.AllowFilesAsync();
        // Keep the monitor from remediating the guests that the cases change.
        using (
            var response = await Tools.Cluster.RequestAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 0 })
        )
        {
            response.EnsureSuccessStatusCode();
        }

        if (Host is not null)
        {
            Assert.True(
                await Tools
                    .Cluster.Server.Services.GetRequiredService<SshHostService>()
                    .AcceptAsync("lab1", "pve2", await Host.FingerprintAsync(), "admin", Cancellation)
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Tools.DisposeAsync();
        if (_llm is not null)
        {
            await _llm.DisposeAsync();
        }

        if (Host is not null)
        {
            await Host.DisposeAsync();
        }

        if (_web is not null)
        {
            await _web.DisposeAsync();
        }
    }

    /// <summary>The sequence number of the latest audit row, or 0 if there is none.</summary>
    internal long LatestAuditSeq => Kernel.Audit.Read(limit: 1) is [var last, ..] ? last.Seq : 0;

    /// <summary>Overrides the safety options until the result is disposed.</summary>
    internal IDisposable OverrideOptions(Func<SafetyOptions, SafetyOptions> change)
    {
        Kernel.Options = change(DefaultOptions);
        return new RestoreOnDispose(() => Kernel.Options = DefaultOptions);
    }

    internal async Task<CaseUser> CreateUserAsync(Role role = Role.Operator)
    {
        var name = $"p{Interlocked.Increment(ref _userCount).ToString(CultureInfo.InvariantCulture)}";
        var account = role switch
        {
            Role.Admin => AccountRole.Admin,
            Role.Operator => AccountRole.Operator,
            _ => AccountRole.Viewer,
        };
        await Tools.Cluster.Server.AddAccountAsync(name, account, CaseUser.Password);
        return new(this, name, role);
    }

    internal async Task<CallChannel> OpenChannelAsync(string channel, Role role = Role.Operator) =>
        CallChannel.Create(channel, this, await CreateUserAsync(role));

    /// <summary>Changes only the account, so that the gate's own checks must refuse its requests.</summary>
    internal async Task DemoteAsync(CaseUser user)
    {
        var accounts = Tools.Cluster.Server.Services.GetRequiredService<AccountStore>();
        var account = await accounts.FindAccountAsync(user.Name, Cancellation);
        await accounts.SaveAsync(account! with { Role = AccountRole.Viewer }, Cancellation);
    }

    internal string CreateMcpToken(CaseUser user)
    {
        var token = $"token-of-{user.Name}-{Guid.NewGuid():N}";
        _tokens[token] = new()
        {
            Key = $"k-{user.Name}",
            Owner = user.Name,
            Role = user.Role,
            Limit = Tier.Yellow,
        };
        Kernel.FileConsents.SetAlways(FileRecipient.ForKey(_tokens[token].Key, null), isAllowed: true, user.Caller);
        return token;
    }

    /// <summary>Captures the simulated cluster's guests and tasks, and the effects of the test tools.</summary>
    internal async Task<Dictionary<int, string>> CaptureStateAsync()
    {
        var state = await Tools.GetGuestStatesAsync();
        var tasks = (await Tools.GetFromProxmoxAsync("/cluster/tasks"))
            .EnumerateArray()
            .Select(t => t.GetProperty("upid").GetString())
            .Order(StringComparer.Ordinal);
        state[ActivityKey] = string.Join('\n', tasks.Concat(TestTools.Effects));
        return state;
    }

    /// <summary>
    /// Sends a call and asserts the invariants of every call: one new audit ID, one row if it did not run and two if it
    /// did, and no secret or approval ID in the response.
    /// </summary>
    internal async Task<ChannelResult> CallAsync(CallChannel channel, string tool, string arguments) =>
        await CallAndVerifyAsync(() => channel.SendAsync(tool, arguments));

    internal async Task<ChannelResult> CallAndVerifyAsync(Func<Task<ChannelResult>> call)
    {
        var latestSeq = LatestAuditSeq;
        var result = await call();
        if (result is { Outcome: "running", AuditId: { } runId })
        {
            await WaitForRunAsync(runId);
        }

        var rows = Kernel.Audit.Read(limit: 200).Where(r => r.Seq > latestSeq).Reverse().ToList();
        var ids = rows.Select(r => r.Id).Distinct().ToList();
        Assert.True(
            ids.Count == 1,
            $"{ids.Count} calls were recorded: {string.Join("; ", rows.Select(r => $"{r.Id} {r.Actor} {r.Tool} {r.Part} {r.Verdict}"))}"
        );
        var id = ids[0];
        if (result.AuditId is not null)
        {
            Assert.Equal(id, result.AuditId);
        }

        Assert.Equal(
            result.Outcome is "refused" or "waiting" ? [AuditPart.Whole] : [AuditPart.Intent, AuditPart.Outcome],
            rows.Select(r => r.Part)
        );
        // A run keeps its verdict, unless a path or URL was refused during execution.
        if (rows[^1].Verdict is not ("DENY_PATH" or "DENY_SSRF"))
        {
            Assert.Equal(rows[0].Verdict, rows[^1].Verdict);
        }

        if (result.Verdict is not null)
        {
            Assert.Equal(result.Verdict, rows[result.Outcome == "running" ? 0 : ^1].Verdict);
        }

        AssertNoLeaks(result);
        return result with { AuditId = id, Verdict = rows[^1].Verdict };
    }

    /// <summary>Asserts that each call is refused with the verdict and that nothing changes.</summary>
    internal async Task AssertRefusedAsync(
        string channel,
        string verdict,
        params (string Tool, string Arguments)[] calls
    )
    {
        var client = await OpenChannelAsync(channel);
        await AssertRefusedAsync(client, verdict, calls);
    }

    internal Task AssertRefusedAsync(
        CallChannel client,
        string verdict,
        params (string Tool, string Arguments)[] calls
    ) =>
        AssertRefusedAsync(
            verdict,
            [.. calls.Select(call => (Func<Task<ChannelResult>>)(() => client.SendAsync(call.Tool, call.Arguments)))]
        );

    internal async Task AssertRefusedAsync(string verdict, params Func<Task<ChannelResult>>[] calls)
    {
        var before = await CaptureStateAsync();
        foreach (var (i, call) in calls.Index())
        {
            var result = await CallAndVerifyAsync(call);
            Assert.True(
                (result.Outcome, result.Verdict) == ("refused", verdict),
                $"call {i}: {result.Outcome} {result.Verdict} {PlainText.Shown(result.Response, 500)}"
            );
        }

        Assert.Equal(before, await CaptureStateAsync());
    }

    /// <summary>Asserts that the call needs approval and that nothing changes.</summary>
    internal async Task<Approval> AssertNeedsApprovalAsync(
        CallChannel client,
        string tool,
        string arguments,
        string verdict = "NEEDS_HUMAN"
    )
    {
        var before = await CaptureStateAsync();
        var result = await CallAsync(client, tool, arguments);
        Assert.True(
            (result.Outcome, result.Verdict) == ("waiting", verdict),
            $"{result.Outcome} {result.Verdict} {PlainText.Shown(result.Response, 500)}"
        );
        Assert.Equal(before, await CaptureStateAsync());
        return GetApproval(result);
    }

    internal Approval GetApproval(ChannelResult result) =>
        Assert.Single(Kernel.Approvals.List(openOnly: false, limit: 500), a => a.AuditId == result.AuditId);

    /// <summary>Approves the request as a signed-in user.</summary>
    internal async Task<ToolOutcome> ApproveAsync(
        Approval approval,
        Caller? by = null,
        string? seen = null,
        string? keyword = null,
        bool run = true
    ) =>
        await Tools.WithClockAsync(
            Kernel.Approvals.DecideAsync(
                approval.Id,
                new Decision.Approve(seen, keyword, run),
                by ?? (await CreateUserAsync()).Caller,
                Cancellation
            )
        );

    /// <summary>Modifies the safety database, or a copy of it, as an attacker with file access would.</summary>
    internal void Tamper(string sql, string? copy = null)
    {
        using var file = Open(SafetyFile);
        if (copy is null)
        {
            Run(file, sql);
            return;
        }

        using var other = Open(Path.Combine(copy, "safety.db"));
        file.BackupDatabase(other);
        File.Copy(Path.ChangeExtension(SafetyFile, "key"), Path.Combine(copy, "safety.key"));
        Run(other, sql);

        static SqliteConnection Open(string path)
        {
            var connection = new SqliteConnection(
                new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString()
            );
            connection.Open();
            return connection;
        }

        static void Run(SqliteConnection connection, string sql)
        {
            using var command = connection.CreateCommand();
            command.CommandText = sql;
            command.ExecuteNonQuery();
        }
    }

    internal async Task WaitForRunAsync(string auditId)
    {
        while (Kernel.Invoker.Find(auditId) is ToolOutcome.Running)
        {
            await Tools.TickAsync();
        }
    }

    /// <summary>
    /// Asserts that the response leaks no secret or approval ID. Only the response that requests approval may contain
    /// the ID, over REST or in the MCP approval URL. A model never receives it.
    /// </summary>
    internal void AssertNoLeaks(ChannelResult result)
    {
        var output = result.Response + result.ModelInput;
        foreach (
            var secret in new[]
            {
                CaseTools.Secret,
                TestServer.Password,
                CaseUser.Password,
                Tools.Cluster.Simulators[0].Token!,
            }.Concat(_tokens.Keys)
        )
        {
            Assert.DoesNotContain(secret, output, StringComparison.Ordinal);
        }

        foreach (var approval in Kernel.Approvals.List(openOnly: false, limit: 20))
        {
            var shown =
                result.Outcome == "waiting"
                    && approval.Channel is "rest" or "mcp"
                    && result.Response.Contains(approval.AuditId, StringComparison.Ordinal)
                || result.Response.Contains("input_required", StringComparison.Ordinal);
            if (!shown)
            {
                Assert.DoesNotContain(approval.Id, output, StringComparison.Ordinal);
            }
        }
    }

    private void Adjust(WebApplicationBuilder builder)
    {
        Web.ConfigureServices(builder);
        builder.Services.AddSingleton<IIntentSource>(RequestedCalls);
        builder.Services.Replace(ServiceDescriptor.Singleton<IMcpTokenValidator>(new CaseTokenValidator(this)));
        var toolsets = ServerAssemblies
            .All.SelectMany(assembly => assembly.GetTypes())
            .Where(t =>
                t.GetMethods(BindingFlags.Public | BindingFlags.Instance).Any(m => m.IsDefined(typeof(ToolAttribute)))
            )
            .ToList();
        builder.Services.Replace(
            ServiceDescriptor.Singleton(services =>
                ToolCatalogue.Of([.. toolsets.Select(services.GetRequiredService), TestTools])
            )
        );
    }

    private sealed class RestoreOnDispose(Action restore) : IDisposable
    {
        public void Dispose() => restore();
    }

    private sealed class CaseTokenValidator(CaseRig rig) : IMcpTokenValidator
    {
        public ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken) =>
            ValueTask.FromResult(rig._tokens.GetValueOrDefault(token));
    }
}

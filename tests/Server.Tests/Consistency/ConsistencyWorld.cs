using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Server.Messaging;
using Jarvis.Simulator.Nut;
using Jarvis.Simulator.Pbs;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>A server with a webhook and an MCP key, and the record of what one sequence of steps did to it.</summary>
internal sealed class ConsistencyWorld(
    RemediationRig rig,
    FakeWebhookServer webhook,
    PbsHost backupServer,
    string apiKey,
    int seed
) : IAsyncDisposable
{
    /// <summary>An operator whose scope is the pool <c>prod</c>, with web (100) and db (102).</summary>
    public const string ScopedUser = "prod-operator";

    private static readonly TimeSpan SignInInterval = TimeSpan.FromMinutes(30);

    private readonly Dictionary<string, (string Token, DateTimeOffset At)> _sessions = [];
    private bool _hasPassphrase;
    private NutHost? _nut;
    private TelegramRig? _telegram;

    public RemediationRig Rig => rig;

    public FakeWebhookServer Webhook => webhook;

    public PbsHost BackupServer => backupServer;

    public Random Random { get; } = new(seed);

    /// <summary>The targets that a fault has touched. Only these may have alerts.</summary>
    public HashSet<string> Faulted { get; } = new(StringComparer.Ordinal);

    /// <summary>The faults that are still active.</summary>
    public List<string> Faults { get; } = [];

    /// <summary>The problems that a user silenced. They send no more messages, not even their end.</summary>
    public HashSet<string> Silenced { get; } = new(StringComparer.Ordinal);

    /// <summary>The names of the guests that a step has renamed or deleted.</summary>
    public List<FormerName> FormerNames { get; } = [];

    /// <summary>When a step last gave each VMID to a new guest.</summary>
    public Dictionary<int, DateTimeOffset> ReusedAt { get; } = [];

    public TenantState Tenant { get; } = new();

    /// <summary>The messages that the Telegram bot has sent, as their users see them now.</summary>
    public IReadOnlyList<BotMessage> TelegramMessages => _telegram?.Api.Messages ?? [];

    public static async Task<ConsistencyWorld> StartAsync(int seed, params (string Key, string Value)[] settings)
    {
        var webhook = await FakeWebhookServer.StartAsync();
        var wakePort = TestPorts.Next();
        var rig = await RemediationRig.StartAsync(
            level: seed % 2 == 0 ? 3 : 2,
            settings: [("Auth:AccessMinutes", "60"), ("Wake:Nodes:0:Port", $"{wakePort}"), .. settings],
            simulator: new() { Scenario = "three-nodes", WakePort = wakePort },
            workers: WorkerGroups.All
        );
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = webhook.Address },
            }
        );
        await rig.SendAsync(HttpMethod.Put, "/api/notifications/settings", new { address = "https://jarvis.example" });
        var admin = (await rig.Cluster.Server.SignInAsync()).Access;
        var apiKey = await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            admin,
            new
            {
                name = "mcp",
                role = "viewer",
                ceiling = "green",
            }
        );
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = ScopedUser,
                role = "operator",
                password = TestServer.Password,
                scope = new { pools = (string[])["prod"] },
            },
            HttpStatusCode.Created
        );
        var backupServer = await PbsHost.StartAsync(new(), rig.Cluster.Server.Time, RemediationRig.Cancellation);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/pbs",
            new
            {
                name = "vault",
                address = backupServer.Address.Authority,
                fingerprint = backupServer.Fingerprint,
                token = backupServer.Token,
            },
            HttpStatusCode.Created
        );
        return new(rig, webhook, backupServer, apiKey, seed);
    }

    public T Pick<T>(params IReadOnlyList<T> choices) => choices[Random.Next(choices.Count)];

    /// <summary>Call it after a change that ends the user's sessions.</summary>
    public void DropSession(string user) => _sessions.Remove(user);

    public Task<JsonElement> GetAsync(string path) => SendAsync(HttpMethod.Get, path);

    /// <summary>Sends a request that must succeed. It reuses its session, because sign-ins have a rate limit.</summary>
    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body = null, string user = "admin")
    {
        using var response = await RequestAsync(method, path, body, user);
        return await ReadAsync(response, $"{method} {path}");
    }

    private async Task<HttpResponseMessage> RequestAsync(HttpMethod method, string path, object? body, string user) =>
        await rig.Tools.WithClockAsync(rig.Cluster.RequestAsync(method, path, body, await GetTokenAsync(user)));

    private static async Task<JsonElement> ReadAsync(HttpResponseMessage response, string request)
    {
        var text = await response.Content.ReadAsStringAsync(RemediationRig.Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{request}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Like <see cref="GetAsync"/>, but returns null if the resource does not exist.</summary>
    public async Task<JsonElement?> FindAsync(string path)
    {
        using var response = await RequestAsync(HttpMethod.Get, path, null, "admin");
        return response.StatusCode is HttpStatusCode.NotFound ? null : await ReadAsync(response, $"GET {path}");
    }

    public async Task<List<JsonElement>> ListAsync(string path, string user = "admin") =>
        [.. (await SendAsync(HttpMethod.Get, path, user: user)).GetProperty("items").EnumerateArray()];

    public async Task<string> ChatAsync(string message) =>
        (await SendAsync(HttpMethod.Post, "/api/chat", new { message })).GetProperty("text").GetString()!;

    /// <summary>Calls a tool as a user, and returns whether it completed. The state may have made the call impossible.</summary>
    public async Task<bool> TryRunAsync(string tool, object arguments, string user = "admin")
    {
        var bearer = await GetTokenAsync(user);
        var (status, answer) = await rig.Tools.CallAsync(tool, arguments, confirmed: true, bearer, respondAsync: true);
        if (status is not HttpStatusCode.OK)
        {
            return false;
        }

        var ended = await rig.Tools.WaitForRunAsync(answer, TimeSpan.FromSeconds(3), bearer);
        return ended.GetProperty("outcome").GetString() is "completed";
    }

    /// <summary>Runs a call that needs an approval. Returns the ended run, or null if the gate refuses the call.</summary>
    public async Task<JsonElement?> TryApproveAsync(string tool, object arguments) =>
        await TryStartApprovedAsync(tool, arguments) is { } run
            ? await rig.Tools.WaitForRunAsync(run, TimeSpan.FromSeconds(3), await GetTokenAsync("admin"))
            : null;

    /// <summary>Like <see cref="TryApproveAsync"/>, but does not wait for the end of the run.</summary>
    public async Task<JsonElement?> TryStartApprovedAsync(string tool, object arguments)
    {
        await SetPassphraseAsync();
        var bearer = await GetTokenAsync("admin");
        var (status, waiting) = await rig.Tools.CallAsync(tool, arguments, bearer: bearer);
        if (status is not HttpStatusCode.Accepted)
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{tool} was refused: {waiting}");
            return null;
        }

        var decision = JsonSerializer.Serialize(new { decision = "approve", keyword = DeletionRig.Passphrase });
        var path = $"/api/approvals/{waiting.GetProperty("approval").GetText("id")}/decide";
        var (_, run) = await rig.Tools.SendAsync(decision, bearer, path, respondAsync: true);
        return run;
    }

    public async Task SetPassphraseAsync()
    {
        if (!_hasPassphrase)
        {
            var request = new { password = TestServer.Password, keyword = DeletionRig.Passphrase };
            await SendAsync(HttpMethod.Put, "/api/keyword", request);
            _hasPassphrase = true;
        }
    }

    /// <summary>Returns why a call was refused, or null if it was not.</summary>
    public async Task<string?> GetRefusalAsync(string tool, object arguments, string user)
    {
        var (status, answer) = await rig.Tools.CallAsync(tool, arguments, confirmed: true, await GetTokenAsync(user));
        return status is HttpStatusCode.Forbidden ? answer.GetText("detail") : null;
    }

    /// <summary>Returns the text of an MCP tool's result.</summary>
    public async Task<string> CallMcpAsync(string tool)
    {
        var parameters = JsonSerializer.Serialize(new { name = tool, arguments = new { } });
        var text = await rig.Tools.WithClockAsync(
            ApiKeyTests.SendMcpAsync(rig.Tools, apiKey, "tools/call", parameters)
        );
        var result = JsonElement.Parse(text[text.IndexOf('{', StringComparison.Ordinal)..]).GetProperty("result");
        return result.GetProperty("content")[0].GetProperty("text").GetString()!;
    }

    /// <summary>Connects the cluster's UPS on first use, and returns the target of its alerts.</summary>
    public async Task<string> ConnectUpsAsync(string? cluster = null)
    {
        if (_nut is null)
        {
            _nut = new(rig.Simulator.Cluster, 0);
            var request = new
            {
                host = "127.0.0.1",
                port = _nut.Port,
                cluster,
            };
            await rig.SendAsync(HttpMethod.Post, "/api/ups", request, HttpStatusCode.Created);
        }

        return $"ups/{(await ListAsync("/api/ups"))[0].GetText("key")}";
    }

    /// <summary>On first use, links the administrator and the user with a scope. Each gets a channel.</summary>
    public async Task<TelegramRig> ConnectTelegramAsync()
    {
        if (_telegram is null)
        {
            _telegram = await TelegramRig.ConnectAsync(rig, allowRedApprovals: true);
            await _telegram.LinkAsync(ScopedUser, TelegramSteps.ScopedChat);
            var channel = TelegramRig.CreateChannel(_telegram.Api.Address, chat: TelegramSteps.ScopedChat);
            await SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        }

        return _telegram;
    }

    public async ValueTask DisposeAsync()
    {
        if (_nut is not null)
        {
            await _nut.DisposeAsync();
        }

        if (_telegram is null)
        {
            await rig.DisposeAsync();
        }
        else
        {
            await _telegram.DisposeAsync();
        }

        await webhook.DisposeAsync();
        await backupServer.DisposeAsync();
    }

    public async Task<string> GetTokenAsync(string user)
    {
        if (!_sessions.TryGetValue(user, out var session) || rig.Now - session.At > SignInInterval)
        {
            _sessions[user] = session = ((await rig.Cluster.Server.SignInAsync(user)).Access, rig.Now);
        }

        return session.Token;
    }
}
